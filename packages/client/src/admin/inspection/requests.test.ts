import { describe, expect, it } from "vitest";
import { AdminError } from "../http/admin-error.ts";
import { each, ifAllowed, ifExists } from "./requests.ts";

const rejected = (...answer: ConstructorParameters<typeof AdminError>): Promise<never> =>
  Promise.reject(new AdminError(...answer));

describe("requests", () => {
  it("tells a missing resource, a missing right and wrong credentials apart", async () => {
    expect(await ifExists(rejected(404, "Topic not found", "GET /"))).toBeUndefined();
    await expect(ifExists(rejected(403, "Forbidden", "GET /"))).rejects.toThrow("403");
    expect(await ifAllowed(rejected(403, "Forbidden", "GET /"))).toBeUndefined();
    expect(await ifAllowed(rejected(401, "Unauthorized", "GET /", "AuthorizationError"))).toBeUndefined();
    await expect(ifAllowed(rejected(401, "Expired", "GET /", "AuthenticationError"))).rejects.toThrow("Expired");
  });

  it("limits the running work, and keeps the order of the items", async () => {
    let running = 0;
    let most = 0;
    const work = async (turns: number): Promise<number> => {
      most = Math.max(most, ++running);
      for (let turn = 0; turn < turns; turn++) await undefined;
      running--;
      return turns * 2;
    };
    expect(await each([9, 1, 5, 0, 3], work, 2)).toEqual([18, 2, 10, 0, 6]);
    expect(most).toBe(2);
  });

  it("starts nothing after a failure, and waits for the running work", async () => {
    const ended: number[] = [];
    const work = async (turns: number): Promise<void> => {
      if (turns === 0) throw new Error("Failed");
      for (let turn = 0; turn < turns; turn++) await undefined;
      ended.push(turns);
    };
    await expect(each([20, 0, 1, 2], work, 2)).rejects.toThrow("Failed");
    expect(ended).toEqual([20]);
  });
});
