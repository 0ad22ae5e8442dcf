import Config

config :shop, payments: Shop.Payments.Card
