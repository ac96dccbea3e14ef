import { type AdminHttp, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { segment } from "../http/paths.ts";

/** The addresses of a cluster, for geo-replication. */
export interface ClusterData {
  /** The `http://` URL of the web service. */
  serviceUrl?: string;
  /** The `https://` URL of the web service. */
  serviceUrlTls?: string;
  /** The `pulsar://` URL. */
  brokerServiceUrl?: string;
  /** The `pulsar+ssl://` URL. */
  brokerServiceUrlTls?: string;
  [field: string]: unknown;
}

/** The clusters that this cluster knows: `/admin/v2/clusters`. */
export class Clusters {
  readonly #http: AdminHttp;

  /** @internal */
  constructor(http: AdminHttp) {
    this.#http = http;
  }

  /** Resolves with the names of all clusters. */
  async list(options?: RequestOptions): Promise<string[]> {
    return this.#http.json("GET", "/admin/v2/clusters", options);
  }

  /** Resolves with the addresses of a cluster. */
  async get(cluster: string, options?: RequestOptions): Promise<ClusterData> {
    return this.#http.json("GET", pathOf(cluster), options);
  }

  /** Registers a cluster. */
  async create(cluster: string, data: ClusterData, options?: RequestOptions): Promise<void> {
    return this.#http.done("PUT", pathOf(cluster), { ...optionsOf(options), body: data });
  }

  /** Changes the addresses of a cluster. */
  async update(cluster: string, data: ClusterData, options?: RequestOptions): Promise<void> {
    return this.#http.done("POST", pathOf(cluster), { ...optionsOf(options), body: data });
  }

  /** Removes a cluster from the list of known clusters. */
  async delete(cluster: string, options?: RequestOptions): Promise<void> {
    return this.#http.done("DELETE", pathOf(cluster), options);
  }
}

function pathOf(cluster: string): string {
  return `/admin/v2/clusters/${segment("cluster", cluster)}`;
}
