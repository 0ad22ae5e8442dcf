defmodule Signup do
  def check(params) do
    with {:ok, name} <- Map.fetch(params, "name"),
         name = String.trim(name),
         {:name, true} <- {:name, String.length(name) in 2..10},
         %{"age" => text} when is_binary(text) <- params,
         {age, ""} when age >= 18 <- Integer.parse(text) do
      {:ok, name, age}
    else
      :error -> {:error, :missing_or_malformed}
      {:name, false} -> {:error, :name}
      {age, ""} -> {:error, {:too_young, age}}
      %{} -> {:error, :age}
    end
  end
end

for {name, age} <- [{" Ada ", "36"}, {"A", "36"}, {"Bob", 7}, {"Bob", "7"}, {"Bob", "x"}, {"Bob", "20 years"}] do
  IO.inspect(Signup.check(%{"name" => name, "age" => age}))
end
