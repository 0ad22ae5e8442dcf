import Config

config :harbour, docks: [south: [berths: 2, mode: :transient]]
