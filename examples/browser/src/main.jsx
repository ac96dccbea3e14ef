import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { App } from "./app.jsx";

// A real site knows its user from the login.
const name = new URLSearchParams(location.search).get("name") || "Guest";

createRoot(document.querySelector("#root")).render(
  <StrictMode>
    <App name={name} />
  </StrictMode>,
);
