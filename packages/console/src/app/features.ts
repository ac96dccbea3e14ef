import { brokersPage } from "../brokers/index.ts";
import { capacityPage } from "../capacity/index.ts";
import { cursorMap } from "../cursor-map/index.ts";
import { deadLettersPanel } from "../dead-letters/index.ts";
import { explanation } from "../explain/index.ts";
import { faultsPage } from "../faults/index.ts";
import { graphsPanel } from "../graphs/index.ts";
import { labsPage } from "../labs/index.ts";
import { messagesPanel } from "../messages/index.ts";
import { pitfallsPage } from "../pitfalls/index.ts";
import { producePanel } from "../produce/index.ts";
import { queuePage, queuesPage } from "../queues/index.ts";
import { scalablePage } from "../scalable/index.ts";
import { schemaPanel } from "../schemas/index.ts";
import { namespacePage, settingsPanel, tenantsPage } from "../settings/index.ts";
import { storagePanel } from "../storage/index.ts";
import { subscriptionsPanel } from "../subscriptions/index.ts";
import { clusterTime } from "../time/index.ts";
import { overviewPage, topicPage } from "../topics/index.ts";
import type { Features } from "../views/page.ts";

/** What the console consists of. A feature needs one line here for each page, panel or section that it adds. */
export const FEATURES: Features = {
  pages: [
    overviewPage,
    topicPage,
    queuesPage,
    queuePage,
    tenantsPage,
    namespacePage,
    scalablePage,
    brokersPage,
    pitfallsPage,
    faultsPage,
    labsPage,
    capacityPage,
  ],
  topicPanels: [
    messagesPanel,
    deadLettersPanel,
    subscriptionsPanel,
    producePanel,
    storagePanel,
    schemaPanel,
    graphsPanel,
    settingsPanel,
  ],
  subscriptionSections: [explanation, cursorMap],
  widgets: [clusterTime],
};
