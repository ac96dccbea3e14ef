// What applications wait for: nothing, a database, or an HTTP service.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

/** A set of keys that outlives the application's process. */
export interface Table {
  put(key: string): Promise<void>;
  delete(key: string): Promise<void>;
  keys(): Promise<string[]>;
}

export interface Backend extends AsyncDisposable {
  /** Whether its calls take real time. */
  readonly isReal: boolean;
  /** Returns an empty table. */
  table(): Table;
}

function memoryTable(): Table {
  const keys = new Set<string>();
  return {
    put: async (key) => void keys.add(key),
    delete: async (key) => void keys.delete(key),
    keys: async () => [...keys],
  };
}

export const MEMORY: Backend = { isReal: false, table: memoryTable, [Symbol.asyncDispose]: async () => undefined };

async function openPglite(): Promise<Backend> {
  const { PGlite } = await import("@electric-sql/pglite");
  const db = await PGlite.create();
  await db.exec("CREATE TABLE rows (owner int, key text, PRIMARY KEY (owner, key))");
  let tables = 0;
  const table = (): Table => {
    const id = tables++;
    const query = async (sql: string, ...keys: string[]) => (await db.query<{ key: string }>(sql, [id, ...keys])).rows;
    return {
      put: async (key) => void (await query("INSERT INTO rows VALUES ($1, $2) ON CONFLICT DO NOTHING", key)),
      delete: async (key) => void (await query("DELETE FROM rows WHERE owner = $1 AND key = $2", key)),
      keys: async () => (await query("SELECT key FROM rows WHERE owner = $1 ORDER BY key")).map((row) => row.key),
    };
  };
  return { isReal: true, table, [Symbol.asyncDispose]: () => db.close() };
}

async function openHttp(): Promise<Backend> {
  const tables: Table[] = [];
  const server = createServer(async (request, response) => {
    const [, method, id, key = ""] = (request.url as string).split("/");
    const result = await (tables[Number(id)] as Table)[method as keyof Table](decodeURIComponent(key));
    setTimeout(() => response.end(JSON.stringify(result ?? null)), 2);
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const table = (): Table => {
    const id = tables.push(memoryTable()) - 1;
    const remote =
      <T>(method: keyof Table) =>
      async (key = "") =>
        (await (await fetch(`${origin}/${method}/${id}/${encodeURIComponent(key)}`)).json()) as T;
    return { put: remote("put"), delete: remote("delete"), keys: remote("keys") };
  };
  const close = async (): Promise<void> => {
    server.close().closeAllConnections();
    await once(server, "close");
  };
  return { isReal: true, table, [Symbol.asyncDispose]: close };
}

export const BACKENDS = { memory: async () => MEMORY, pglite: openPglite, http: openHttp } as const;
