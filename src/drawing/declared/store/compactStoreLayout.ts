/** The layout of a store in a very small view, such as one of many in a comparison. */
import type { StorePanel } from '../../../engine/protocol';
import type { RunView } from '../../../session/types';
import type { StageViewOptions } from '../../types';
import { MIN_FONT_PX } from '../../fontMetrics';
import { getNodeIdFontPx } from '../../layout/nodeSizes';
import { buildTag, createFixedPlan, mergeFoldedMessages } from '../figures';
import type { LayoutFrame } from '../types';
import { foldServers, getCrownRoom } from './serverRow';
import { addSmallStore, arrangeSmallStore } from './smallStore';
import { foldSlots, listSlots } from './storeSlots';

const MARGIN = 4;
const MAX_WIDTH = 640;
const MIN_SPACING = 46;
const MAX_LANE_LENGTH = 110;

/** The candidates form one row below the shrunken store. */
export function getCompactStoreFrame(
  run: RunView,
  view: StageViewOptions,
  store: StorePanel,
): LayoutFrame {
  const { world } = run;
  const w = Math.min(MAX_WIDTH, view.width - 2 * MARGIN);
  const x = (view.width - w) / 2;
  const places = Math.max(3, Math.floor(w / MIN_SPACING));
  const shown = foldSlots(world, view, store, listSlots(world, store, []), places).map(
    ({ node }) => node,
  );
  const spacing = w / shown.length;
  const radius = Math.min(20, 0.38 * spacing, view.height / 10);
  const servers = foldServers(world, view, store, w);
  const small = arrangeSmallStore(
    store,
    { x, y: MARGIN + getCrownRoom(world, store), w },
    servers,
    radius,
  );
  const y = Math.min(view.height - MARGIN - radius, small.box.h + MAX_LANE_LENGTH);
  const candidates = world.ids.filter((id) => !store.nodes.includes(id));
  const hidden = candidates.filter((id) => !shown.includes(id));
  const folded = new Set([...small.row.folded, ...hidden]);
  const locate = (id: string | null) => ({ x: x + (shown.indexOf(id) + 0.5) * spacing, y });
  return {
    key: [...servers, ...shown].join(' '),
    arrange: () => {
      const positions = new Map(small.positions);
      for (const id of candidates) positions.set(id, locate(folded.has(id) ? null : id));
      const { radii, route } = small;
      const plan = { ...createFixedPlan(world, view, positions, radius), radii, route };
      const inside = world.ids.filter((id) => getNodeIdFontPx(id, radius) > 0);
      return {
        plan,
        fixedLabels: new Map(inside.map((id) => [id, null])),
        folded,
        keptClear: [small.cardBox],
        drawsNetwork: true,
      };
    },
    draw: (_, scene) => {
      const tags =
        hidden.length > 0 ? [buildTag(`+${hidden.length}`, locate(null), MIN_FONT_PX)] : [];
      const messages = mergeFoldedMessages(scene.messages, folded);
      return addSmallStore(run, view, store, small, {
        ...scene,
        messages,
        figures: { lines: [], tags, texts: [] },
      });
    },
  };
}
