/** The tree that runs until the user brings one: a small web application. */

export const EXAMPLE_TREE: unknown = {
  id: "Shop.Supervisor",
  strategy: "one_for_one",
  children: [
    { id: "Shop.Repo", startMs: 100 },
    { id: "Shop.PubSub" },
    {
      id: "Shop.Orders",
      strategy: "rest_for_one",
      children: [
        { id: "Shop.Inventory", dependsOn: ["Shop.Repo"] },
        { id: "Shop.Payments", crashesPerMinute: 6 },
        { id: "Shop.Mailer" },
      ],
    },
    { id: "Shop.Carts", strategy: "dynamic", children: [{ id: "Shop.Cart", restart: "temporary" }] },
    { id: "Shop.Endpoint" },
  ],
};
