/** Injects errors about leaders, votes and reasons, so that one UI area contradicts the others. */
import type { Surface } from './claims';
import type { Falsified } from './falsified';
import type { PaintedMarks } from './marks';
import type { Painted } from './painted';

const liarOf =
  (painted: Painted) =>
  (by: Surface, lie: string, changes: Partial<PaintedMarks>): Falsified => ({
    by,
    lie,
    painted: { ...painted, marks: { ...painted.marks, ...changes } },
  });

const saying = (painted: Painted, lie: string, text: string): Falsified => ({
  by: 'caption',
  lie,
  painted: { ...painted, caption: { ...painted.caption, text } },
});

/** The snapshot must show two nodes that claim leadership on opposite sides of a partition. */
export function falsifiedLeaders(painted: Painted): readonly Falsified[] {
  const { nodes, marks } = painted;
  const { links, flags, tallies, legend } = marks;
  const crowned = nodes.filter(({ glyph }) => glyph === 'crown');
  const old = crowned.find(({ classes }) => !classes.includes('is-seated'));
  const leader = crowned.find(({ classes }) => classes.includes('is-seated'));
  // Skip the `?` flag of a node with no known leader, which has its own style.
  const flagged = Object.keys(flags).find((id) => flags[id]?.word !== '?');
  const [counted] = Object.keys(tallies);
  const { stub = '', cut = '', whole = '' } = links;
  if (old === undefined || leader === undefined || flagged === undefined || counted === undefined) {
    throw new Error('nothing to lie about');
  }
  const one = liarOf(painted);
  const looks = (id: string, classes: readonly string[]): Falsified['painted'] => ({
    ...painted,
    nodes: nodes.map((node) => (node.id === id ? { ...node, classes } : node)),
  });
  const flag = flags[flagged] ?? { word: '', full: false };
  return [
    {
      by: 'stage',
      lie: 'an old leader drawn as just elected',
      painted: looks(old.id, ['node', 'is-elected']),
    },
    {
      by: 'stage',
      lie: 'split brain where a majority decides',
      painted: looks(leader.id, ['node', 'is-seated', 'is-split']),
    },
    one('stage', 'more believers than there are', { tallies: { ...tallies, [counted]: '3/3' } }),
    one('stage', 'a flag for another leader', {
      flags: { ...flags, [flagged]: { ...flag, word: old.id === flag.word ? leader.id : old.id } },
    }),
    one('stage', 'a flag that stands out for nothing', {
      flags: { ...flags, [flagged]: { ...flag, full: !flag.full } },
    }),
    one('stage', 'cut links painted as whole', {
      links: { ...links, stub: '', cut: '', whole: `${whole}${stub}${cut}` },
    }),
    one('stage', 'no sign of a cut', {
      links: { ...links, stub: '', cut: '', tear: '', ground: '' },
    }),
    one('legend', 'only one kind of crown explained', {
      legend: legend.filter(({ look }) => !look.includes('is-seated')),
    }),
    one('text twin', 'all links whole', { linksInWords: ['All links are up.'] }),
    one('title row', 'another seed', { title: marks.title.with(-1, '77') }),
    saying(
      painted,
      'everyone agrees beside two leaders',
      `${leader.id} is the leader, and all nodes agree.`,
    ),
    saying(
      painted,
      'nobody leads beside a crown',
      'There is no leader yet, but an election is in progress.',
    ),
    saying(
      painted,
      'the old one is elected',
      `${old.id} has been elected and is notifying the other nodes.`,
    ),
  ];
}

/** The snapshot must show a rejected vote while a candidate is counting votes. */
export function falsifiedVotes(painted: Painted): readonly Falsified[] {
  const { marks, caption, nodes } = painted;
  const { votes, outlines } = marks;
  const [asking, ring] = Object.entries(votes)[0] ?? [];
  const refusal = outlines.findIndex(({ shape }) => shape === 'refusal');
  const [refusing = '', refused = '', favoured = ''] = caption.text.match(/\bn\d+/g) ?? [];
  const other = nodes.find(({ id }) => ![refusing, refused, favoured].includes(id));
  const isThere = asking !== undefined && ring !== undefined && refusal >= 0;
  if (!isThere || other === undefined || !caption.text.includes('rejects')) {
    throw new Error(`nothing to lie about: ${caption.text}`);
  }
  const one = liarOf(painted);
  const outline = (change: Partial<(typeof outlines)[number]>): Partial<PaintedMarks> => ({
    outlines: outlines.map((pill, at) => (at === refusal ? { ...pill, ...change } : pill)),
  });
  return [
    one('stage', 'votes filled that nobody has given', {
      votes: { ...votes, [asking]: { ...ring, yes: `${ring.yes}${ring.pending}`, pending: '' } },
    }),
    one('stage', 'the vote of another', {
      votes: { ...votes, [asking]: { ...ring, names: ring.names.toReversed() } },
    }),
    one('stage', 'a refusal in the outline of a yes', outline({ shape: 'grant' })),
    one('stage', 'a refusal without its cross', outline({ signed: false })),
    saying(
      painted,
      'nobody has asked while votes fly',
      'There is no leader, and no node has started an election yet.',
    ),
    saying(
      painted,
      'a reason that is none: another one has the vote',
      caption.text.replaceAll(/voted for \w+/g, `voted for ${other.id}`),
    ),
    saying(
      painted,
      'a win that is none',
      `${refused} is elected leader for term 2 with 3 of 5 votes and announces itself with AppendEntries.`,
    ),
    one('why', 'another reason than the caption', {
      why: `${refusing} rejects ${refused}'s vote request because it has already voted for ${other.id} in term 2.`,
    }),
  ];
}
