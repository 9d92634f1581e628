/**
 * Creates deliberately wrong page snapshots, in which one UI area contradicts the others about
 * leaders, votes or reasons.
 */
import type { UiArea } from './uiClaimTypes';
import type { InjectedSnapshotError } from './injectSnapshotErrors';
import type { StageMarksSnapshot } from './captureClusterViewMarks';
import type { PageSnapshot } from './capturePageSnapshot';

const createMarkInjector =
  (painted: PageSnapshot) =>
  (by: UiArea, lie: string, changes: Partial<StageMarksSnapshot>): InjectedSnapshotError => ({
    by,
    lie,
    painted: { ...painted, marks: { ...painted.marks, ...changes } },
  });

const injectCaption = (
  painted: PageSnapshot,
  lie: string,
  text: string,
): InjectedSnapshotError => ({
  by: 'caption',
  lie,
  painted: { ...painted, caption: { ...painted.caption, text } },
});

/**
 * Returns copies of a page snapshot that show leaders incorrectly. The original must show two
 * leaders on opposite sides of a partition.
 */
export function createSnapshotsWithWrongLeaders(
  painted: PageSnapshot,
): readonly InjectedSnapshotError[] {
  const { nodes, labels, marks } = painted;
  const { links, tallies } = marks;
  const crowned = nodes.filter(({ glyph }) => glyph === 'crown');
  const old = crowned.find(({ classes }) => !classes.includes('is-seated'));
  const leader = crowned.find(({ classes }) => classes.includes('is-seated'));
  const [counted] = Object.keys(tallies);
  const { follows = '' } = links;
  if (old === undefined || leader === undefined || follows === '' || counted === undefined) {
    throw new Error('nothing to lie about');
  }
  const inject = createMarkInjector(painted);
  const withNodeClasses = (
    id: string,
    classes: readonly string[],
  ): InjectedSnapshotError['painted'] => ({
    ...painted,
    nodes: nodes.map((node) => (node.id === id ? { ...node, classes } : node)),
  });
  const follower = nodes.find(({ name }) => name.includes(` ${leader.id}`)) ?? old;
  const lineToOld = `M${follower.x * 0.9 + old.x * 0.1} ${follower.y * 0.9 + old.y * 0.1}L${follower.x * 0.1 + old.x * 0.9} ${follower.y * 0.1 + old.y * 0.9}`;
  const withTitles = (title: string): PageSnapshot => ({
    ...painted,
    labels: labels.map((one) => (one.id === leader.id ? { ...one, title } : one)),
  });
  return [
    {
      by: 'stage',
      lie: 'an old leader drawn as just elected',
      painted: withNodeClasses(old.id, ['node', 'is-elected']),
    },
    {
      by: 'stage',
      lie: 'split brain where a majority decides',
      painted: withNodeClasses(leader.id, ['node', 'is-seated', 'is-split']),
    },
    inject('stage', 'more believers than there are', {
      tallies: { ...tallies, [counted]: '3 of 3' },
    }),
    inject('stage', 'a label that names another leader', {
      flags: { [follower.id]: { word: `follows ${old.id}`, full: false } },
    }),
    inject('stage', 'a belief that is wrongly highlighted', {
      flags: { [follower.id]: { word: `follows ${leader.id}`, full: true } },
    }),
    inject('stage', 'a line to another leader', { links: { ...links, followsStale: lineToOld } }),
    inject('stage', 'a cut link painted as whole', { links: { ...links, whole: lineToOld } }),
    inject('stage', 'no sign of a cut', {
      links: { ...links, cut: '', partitionGap: '', ground: '' },
    }),
    { by: 'stage', lie: 'the leader called stale', painted: withTitles('Stale leader') },
    {
      by: 'stage',
      lie: 'a stale leader not called so',
      painted: {
        ...painted,
        labels: labels.map((one) =>
          one.id === old.id ? { ...one, title: 'Thinks it leads' } : one,
        ),
      },
    },
    { by: 'legend', lie: 'only one kind of crown explained', painted: withTitles('') },
    inject('text twin', 'all links whole', { linksInWords: ['All links are up.'] }),
    inject('title row', 'another node count', { title: marks.title.with(-1, '77') }),
    injectCaption(
      painted,
      'everyone agrees beside two leaders',
      `${leader.id} is the leader, and all nodes agree.`,
    ),
    injectCaption(
      painted,
      'nobody leads beside a crown',
      'There is no leader yet, but an election is in progress.',
    ),
    injectCaption(
      painted,
      'the old one is elected',
      `${old.id} has been elected and is notifying the other nodes.`,
    ),
  ];
}

/**
 * Returns copies of a page snapshot that show votes incorrectly. The original must show a candidate
 * that is counting votes, and a rejected vote.
 */
export function createSnapshotsWithWrongVotes(
  painted: PageSnapshot,
): readonly InjectedSnapshotError[] {
  const { marks, caption, nodes } = painted;
  const { votes, outlines } = marks;
  const [candidate, ring] = Object.entries(votes)[0] ?? [];
  const refusal = outlines.findIndex(({ shape }) => shape === 'refusal');
  const [refusing = '', refused = '', votedFor = ''] = caption.text.match(/\bn\d+/g) ?? [];
  const other = nodes.find(({ id }) => ![refusing, refused, votedFor].includes(id));
  const isComplete = candidate !== undefined && ring !== undefined && refusal >= 0;
  if (!isComplete || other === undefined || !caption.text.includes('rejects')) {
    throw new Error(`nothing to lie about: ${caption.text}`);
  }
  const inject = createMarkInjector(painted);
  const outline = (change: Partial<(typeof outlines)[number]>): Partial<StageMarksSnapshot> => ({
    outlines: outlines.map((pill, at) => (at === refusal ? { ...pill, ...change } : pill)),
  });
  return [
    inject('stage', 'votes filled that nobody has given', {
      votes: { ...votes, [candidate]: { ...ring, yes: `${ring.yes}${ring.pending}`, pending: '' } },
    }),
    inject('stage', 'the votes of the others', {
      votes: { ...votes, [candidate]: { ...ring, yes: ring.pending, pending: ring.yes } },
    }),
    inject('stage', 'a refusal in the outline of a yes', outline({ shape: 'grant' })),
    inject('stage', 'a refusal without its cross', outline({ signed: false })),
    injectCaption(
      painted,
      'nobody has asked while votes fly',
      'There is no leader, and no node has started an election yet.',
    ),
    injectCaption(
      painted,
      'a reason that is none: another one has the vote',
      caption.text.replaceAll(/voted for \w+/g, `voted for ${other.id}`),
    ),
    injectCaption(
      painted,
      'a win that is none',
      `${refused} is elected leader for term 2 with 3 of 5 votes.`,
    ),
    inject('card', 'another reason than the caption', {
      card: `${refusing} rejects ${refused}'s vote request because it has already voted for ${other.id} in term 2.`,
    }),
  ];
}
