Application.put_env(:mailer, :limits, retries: 5)
Application.put_env(:mailer, :adapter, Mailer.Fake)

defmodule Mailer do
  @retries Application.compile_env(:mailer, [:limits, :retries], 1)
  @adapter Application.compile_env!(:mailer, :adapter)
  @sender Application.compile_env(:mailer, :sender, "nobody")
  def settings, do: {@retries, @adapter, @sender}
end

Application.put_env(:mailer, :sender, "too late")
IO.inspect(Mailer.settings())
