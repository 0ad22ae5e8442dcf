import Config

config :harbour, cranes: 2, docks: [north: [berths: 1]]
import_config "#{config_env()}.exs"
