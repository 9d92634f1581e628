/**
 * Creates deliberately wrong page snapshots for algorithm-specific features: IDs on messages and
 * nodes, rows of servers and clients, and variant labels.
 */
import type { UiArea } from './uiClaimTypes';
import type { InjectedSnapshotError } from './injectSnapshotErrors';
import type { PageSnapshot } from './capturePageSnapshot';

const NUMBER = /\d+/;
const changeId = (text: string): string => String((Number(text) % 9) + 1);

/**
 * Returns copies of a page snapshot with wrong IDs on nodes and messages. The snapshot must show a
 * ring algorithm in mid-election.
 */
export function createSnapshotsWithWrongRingIds(
  painted: PageSnapshot,
): readonly InjectedSnapshotError[] {
  const { nodes, pills, twin, twinMessages, caption } = painted;
  const [pill, ...others] = pills;
  const [node, ...rest] = nodes;
  const [line, ...lines] = twinMessages;
  const [firstState, ...otherStates] = twin;
  const isComplete = pill !== undefined && node !== undefined && line !== undefined;
  if (!isComplete || firstState === undefined || !NUMBER.test(pill.text) || node.plate === '') {
    throw new Error('nothing to lie about');
  }
  const inject = (
    by: UiArea,
    lie: string,
    changes: Partial<PageSnapshot>,
  ): InjectedSnapshotError => ({
    by,
    lie,
    painted: { ...painted, ...changes },
  });
  return [
    inject('stage', 'a message carries another id', {
      pills: [{ ...pill, text: pill.text.replace(NUMBER, changeId) }, ...others],
    }),
    inject('stage', 'a message carries no id', {
      pills: [{ ...pill, text: pill.text.replace(/\(?\d+\)?/, '') }, ...others],
    }),
    inject('stage', 'a node bears the id of another', {
      nodes: [{ ...node, plate: changeId(node.plate) }, ...rest],
    }),
    inject('text twin', 'a message with another id', {
      twinMessages: [line.replace(NUMBER, changeId), ...lines],
    }),
    inject('text twin', 'a node in the words of another variant', {
      twin: [firstState.replace(/: [^,]*/, ': coordinator'), ...otherStates],
    }),
    inject('caption', 'an id that nobody has', {
      caption: { ...caption, text: `${caption.text} ID 77 is higher.` },
    }),
    inject('caption', 'a message with an ID that no node has', {
      caption: { ...caption, text: `${caption.text} It also sends ELECTION(77).` },
    }),
  ];
}

/**
 * Returns copies of a page snapshot with wrong node kinds. The snapshot must show a service and its
 * clients, with the Node panel open for a client.
 */
export function createSnapshotsWithWrongNodeKinds(
  painted: PageSnapshot,
): readonly InjectedSnapshotError[] {
  const { nodes, panel, twin } = painted;
  const client = nodes.find(({ id }) => id === panel?.node);
  const server = nodes.find(({ id }) => id[0] !== client?.id[0]);
  if (panel === null || client === undefined || server === undefined) {
    throw new Error('nothing to lie about');
  }
  const inject = (
    by: UiArea,
    lie: string,
    changes: Partial<PageSnapshot>,
  ): InjectedSnapshotError => ({
    by,
    lie,
    painted: { ...painted, ...changes },
  });
  return [
    inject('panel', 'variables of another kind of node', {
      panel: { ...panel, rows: [...panel.rows, { name: 'promisedBallot', value: '3' }] },
    }),
    inject('text twin', 'a client in the role of a server', {
      twin: twin.map((line) => line.replace(new RegExp(`^(${client.id}): [^,]*`), '$1: master')),
    }),
    inject('text twin', 'a client too few', {
      twin: twin.filter((line) => !line.startsWith(`${client.id}:`)),
    }),
    inject('stage', 'the clients above the service', {
      nodes: nodes.map((node) => ({ ...node, y: -node.y })),
    }),
    inject('stage', 'a client among the servers', {
      nodes: nodes.map((node) => (node === client ? { ...node, x: server.x, y: server.y } : node)),
    }),
    inject('stage', 'a client drawn as the leader', {
      nodes: nodes.map((node) => (node === client ? { ...node, glyph: 'crown' } : node)),
    }),
  ];
}
