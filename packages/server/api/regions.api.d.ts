import { C as ClusterOptions, a as Cluster } from './types-cluster.d.js';
import { A as AdvanceOptions } from './types-movable-clock.d.js';
interface LinkOptions {
    latencyMs?: number | undefined;
    loss?: number | undefined;
    bytesPerSecond?: number | undefined;
}
interface RegionLink {
    cut(): Disposable;
    change(options: LinkOptions): Disposable;
}
type OwnOption = "clusterName" | "controlPort" | "from" | "http";
interface RegionsOptions extends Omit<ClusterOptions, OwnOption> {
    regions: readonly string[];
    replicatedNamespaces?: readonly string[] | undefined;
    link?: LinkOptions | undefined;
    clock?: "real" | "virtual" | undefined;
}
interface RegionsTime {
    now(): number;
    advance(ms: number, options?: AdvanceOptions): Promise<void>;
}
interface Clusters extends AsyncDisposable {
    readonly regions: readonly string[];
    readonly time: RegionsTime;
    cluster(region: string): Cluster;
    link(a: string, b: string): RegionLink;
    close(): Promise<void>;
}
declare function startClusters(options: RegionsOptions): Promise<Clusters>;
export { startClusters };
export type { Clusters, LinkOptions, RegionLink, RegionsOptions, RegionsTime };
