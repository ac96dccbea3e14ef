import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { Shop } from "./shop.tsx";

createRoot(document.querySelector("#root") as HTMLElement).render(
  <StrictMode>
    <Shop />
  </StrictMode>,
);
