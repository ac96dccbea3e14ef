import { expect, it } from "vitest";
import { loadSdk } from "./load-sdk.ts";

it("names the package to install", async () => {
  await expect(loadSdk("azureblob", "@pulsewire/absent")).rejects.toMatchObject({
    code: "InvalidConfiguration",
    message: expect.stringMatching(/driver azureblob .* Run "npm install @pulsewire\/absent"$/),
  });
});
