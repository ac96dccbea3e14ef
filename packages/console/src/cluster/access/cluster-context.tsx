import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { createContext, type ReactNode, useContext, useEffect, useMemo, useState } from "react";
import { Cluster } from "./cluster.ts";
import { clusterUrl, sessionKey } from "./cluster-url.ts";

interface Connected {
  readonly cluster: Cluster;
  /** Connects again with a token, or without one. */
  signIn(token: string | undefined): void;
}

const ClusterContext = createContext<Connected | undefined>(undefined);

// The pages ask again by themselves, also after an error. Requests to localhost work without a network.
const QUERIES = { retry: false, networkMode: "always", staleTime: 1000 } as const;

/** Connects the pages inside it to the cluster that serves the console. Another token starts all of them afresh. */
export function ClusterProvider({ children }: { children: ReactNode }): ReactNode {
  const [token, setToken] = useState(() => sessionStorage.getItem(sessionKey("token")) ?? undefined);
  const connected = useMemo(() => {
    const signIn = (next: string | undefined): void => {
      for (const name of ["opened", "queues"] as const) sessionStorage.removeItem(sessionKey(name));
      if (next === undefined) sessionStorage.removeItem(sessionKey("token"));
      else sessionStorage.setItem(sessionKey("token"), next);
      setToken(next);
    };
    const cache = new QueryClient({ defaultOptions: { queries: QUERIES } });
    return { cluster: new Cluster(clusterUrl(), token), signIn, cache };
  }, [token]);
  useEffect(() => () => void connected.cluster.close().catch(() => undefined), [connected]);
  return (
    <ClusterContext key={token} value={connected}>
      <QueryClientProvider client={connected.cache}>{children}</QueryClientProvider>
    </ClusterContext>
  );
}

export function useConnected(): Connected {
  const connected = useContext(ClusterContext);
  if (connected === undefined) throw new TypeError("This component must be inside a ClusterProvider");
  return connected;
}

export function useCluster(): Cluster {
  return useConnected().cluster;
}
