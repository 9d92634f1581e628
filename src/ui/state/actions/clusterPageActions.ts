/** The page actions that select nodes and messages, and cause faults. */
import { Bandage, Ellipsis, Minimize, Network, Scissors } from 'lucide-react';
import { toggleInPartitionGroup } from '../stores/selectionStore';
import {
  partitionNetwork,
  forceNodeTimeout,
  healNetwork,
  startMovingSelectedNodeOrLeader,
  selectNextMessage,
  openNodeMenu,
  toggleNodeSelection,
  showNetworkSettings,
  toggleNodeFault,
  withNthNode,
} from './clusterShortcutHandlers';
import type { PageActionTable } from './pageActionTypes';
import { toggleZoom } from './zoomGestures';

const DIGITS = [1, 2, 3, 4, 5, 6, 7, 8, 9] as const;
const getDigit = (binding: string): number => Number(binding.slice(-1));

export const CLUSTER_PAGE_ACTIONS = {
  select: {
    group: 'nodes',
    words: 'Select a node',
    keys: DIGITS.map((n) => `Digit${n}`),
    aliases: DIGITS.map((n) => `Numpad${n}`),
    shown: '1 … 9',
    go: (app, binding) =>
      withNthNode(app, getDigit(binding), (id) => toggleNodeSelection(app.stores, id)),
    unlisted: true,
  },
  crash: {
    group: 'nodes',
    words: 'Crash or restart the selected node, or crash the leader',
    keys: ['c'],
    go: (app) => toggleNodeFault(app, 'crash', 'restart'),
    unlisted: true,
  },
  pause: {
    group: 'nodes',
    words: 'Pause or resume the selected node or the leader',
    keys: ['p'],
    go: (app) => toggleNodeFault(app, 'resume', 'pause'),
    unlisted: true,
  },
  timeout: {
    group: 'nodes',
    words: 'Force a timeout on the selected node or the leader',
    keys: ['t'],
    go: forceNodeTimeout,
    unlisted: true,
  },
  acts: {
    group: 'nodes',
    words: 'More actions for the selected node or the leader',
    button: 'More',
    keys: ['m'],
    icon: Ellipsis,
    go: (app) => openNodeMenu(app, null),
    unlisted: true,
  },
  move: {
    group: 'nodes',
    words: 'Move the selected node or the leader with the arrow keys',
    button: 'Move a node with the arrow keys',
    keys: ['Shift+m'],
    go: startMovingSelectedNodeOrLeader,
  },
  zoom: {
    group: 'nodes',
    words: 'Zoom to the selection, or reset the zoom',
    button: 'Zoom to the selection',
    keys: ['z'],
    icon: Minimize,
    go: toggleZoom,
  },

  linkTo: {
    group: 'network',
    words: 'Choose a network link of the selected node or the leader',
    keys: ['l'],
    go: (app) => openNodeMenu(app, 'linkTo'),
    unlisted: true,
  },
  network: {
    group: 'network',
    words: 'Network settings for all links',
    button: 'Network settings',
    keys: ['a'],
    icon: Network,
    go: ({ stores }) => showNetworkSettings(stores),
    unlisted: true,
  },
  message: {
    group: 'network',
    words: 'Select the next message in flight',
    keys: ['e'],
    go: selectNextMessage,
  },
  partition: {
    group: 'network',
    words: 'Partition the network: cut off the selected nodes, or the leader’s minority',
    button: 'Partition',
    keys: ['k'],
    icon: Scissors,
    go: (app) => partitionNetwork(app, app.stores.selection.getState().node),
  },
  gather: {
    group: 'network',
    words: 'Select several nodes to cut off (or Shift Enter on a focused node)',
    keys: DIGITS.map((n) => `Shift+Digit${n}`),
    shown: 'Shift 1 … 9',
    go: (app, binding) =>
      withNthNode(app, getDigit(binding), (id) => toggleInPartitionGroup(app.stores.selection, id)),
    unlisted: true,
  },
  heal: {
    group: 'network',
    words: 'Heal the network',
    button: 'Heal',
    keys: ['h'],
    icon: Bandage,
    go: healNetwork,
    unlisted: true,
  },
} satisfies PageActionTable;
