/**
 * What a surface says of who leads, wins and refuses, as claims; and what is so instead. The same crown must
 * come out of a sentence, a mark and the line that explains the marks.
 */
import type { Crown, Standing } from './standing';

/** A link as it is drawn: whole, cut both ways, or open from the first to the second only. */
export type LinkLook = 'whole' | 'cut' | 'open';

export type LeadClaim =
  /** It thinks that it leads, and its crown is one of these. */
  | { readonly on: 'crown'; readonly node: string; readonly among: readonly Crown[] }
  /** Exactly these kinds of crown are explained. */
  | { readonly on: 'crowns'; readonly are: readonly Crown[] }
  /** `n1 yes, n2 pending`, or `yes pending` where there is no room for names. */
  | { readonly on: 'ballot'; readonly node: string; readonly is: readonly string[] }
  /** So much of a whole ring is filled, and so much wins. */
  | {
      readonly on: 'gauge';
      readonly node: string;
      readonly filled: number;
      readonly wins: number;
    }
  /** `1/3`: with it, and needed. */
  | { readonly on: 'backers'; readonly node: string; readonly is: string }
  /** It believes something else than most. */
  | { readonly on: 'odd'; readonly node: string; readonly is: boolean }
  /** A message of these words on one of these ways refuses, or does not. */
  | {
      readonly on: 'refusal';
      readonly word: string;
      readonly ways: readonly string[];
      readonly is: boolean;
      /** How many messages are drawn this way. A grant and a rejection share a name and may be side by side. */
      readonly count: number;
    }
  | { readonly on: 'link'; readonly from: string; readonly to: string; readonly is: LinkLook }
  /** Some link is drawn as cut. */
  | { readonly on: 'torn'; readonly is: boolean }
  /** These links are cut, `n1>n2`, or either way, `n1|n2`; `all`: and no others. */
  | { readonly on: 'cuts'; readonly are: readonly string[]; readonly all: boolean }
  /** In a ring it sends to that one; `skips`: not the next in order. */
  | { readonly on: 'step'; readonly from: string; readonly to: string; readonly skips: boolean }
  /** Somebody asks for the lead. */
  | { readonly on: 'asked'; readonly is: boolean }
  /** What runs, as the title row has it. */
  | { readonly on: 'setup'; readonly is: readonly string[] };

const ON: ReadonlySet<string> = new Set<LeadClaim['on']>([
  ...(['crown', 'crowns', 'ballot', 'gauge', 'backers', 'odd', 'refusal', 'link'] as const),
  ...(['torn', 'cuts', 'step', 'asked', 'setup'] as const),
]);

export function isOfLead<T extends { readonly on: string }>(claim: T): claim is T & LeadClaim {
  return ON.has(claim.on);
}

const listed = (all: readonly string[]): string => all.join(', ') || 'none';

/** A claim in plain words. */
export function leadInWords(claim: LeadClaim): string {
  switch (claim.on) {
    case 'crown':
      return `the crown of ${claim.node}: ${claim.among.join(' or ')}`;
    case 'crowns':
      return `crowns explained: ${listed(claim.are)}`;
    case 'ballot':
      return `${claim.node} has counted ${listed(claim.is)}`;
    case 'gauge':
      return `the gauge of ${claim.node} stands at ${claim.filled} and wins at ${claim.wins}`;
    case 'backers':
      return `${claim.node} has ${claim.is} behind it`;
    case 'odd':
      return `${claim.node} believes ${claim.is ? 'something else than' : 'what'} most do`;
    case 'refusal':
      return `“${claim.word}” near ${listed(claim.ways)} is ${claim.is ? 'a' : 'no'} refusal`;
    case 'link':
      return `the link ${claim.from}>${claim.to} is ${claim.is}`;
    case 'torn':
      return claim.is ? 'a link is cut' : 'no link is cut';
    case 'cuts':
      return `cut: ${listed(claim.are)}`;
    case 'step':
      return `${claim.from} sends to ${claim.to}${claim.skips ? ', past others' : ''}`;
    case 'asked':
      return claim.is ? 'somebody asks for the lead' : 'nobody has asked for the lead';
    case 'setup':
      return `what runs: ${listed(claim.is)}`;
  }
}

/** What more the judge knows of the instant. */
export interface Scene {
  readonly standing: Standing;
  /** Messages under way, as written on them, and whether they refuse. */
  readonly flights: readonly {
    readonly way: string;
    readonly words: readonly string[];
    readonly refuses: boolean;
    readonly asks: boolean;
  }[];
  /** It has had this answer since it began to ask. */
  readonly heard: (voter: string, node: string, says: 'yes' | 'no') => boolean;
  readonly setup: readonly string[];
}

/** A tenth of a px at the rim of the smallest gauge. */
const ROUNDED = 0.008;

/** What is so instead; null if the claim is true. */
export function leadDenied(claim: LeadClaim, scene: Scene): string | null {
  const { standing, flights, setup } = scene;
  switch (claim.on) {
    case 'crown': {
      const crown = standing.crowns.get(claim.node);
      return crown !== undefined && claim.among.includes(crown) ? null : (crown ?? 'it has none');
    }
    case 'crowns': {
      const worn = [...standing.crowns].filter(([id]) => standing.leading.has(id));
      const are = [...new Set(worn.map(([, crown]) => crown))].sort();
      return unless(are.join() === [...claim.are].sort().join(), listed(are));
    }
    case 'ballot':
      return ballot(claim.node, claim.is, scene);
    case 'gauge': {
      const { votes = [], wins = 0 } = standing.ballots.get(claim.node) ?? {};
      const yes = votes.filter((vote) => vote.endsWith(' yes')).length / votes.length;
      const isTrue =
        Math.abs(yes - claim.filled) < ROUNDED &&
        Math.abs(((wins / votes.length) % 1) - (claim.wins % 1)) < ROUNDED;
      return unless(isTrue, `${yes}, ${wins / votes.length}`);
    }
    case 'backers': {
      const are = standing.backers.get(claim.node) ?? 'nobody';
      return unless(are === claim.is, are);
    }
    case 'odd':
      return unless(
        standing.odd.has(claim.node) === claim.is,
        claim.is ? 'it does not' : 'it does',
      );
    case 'refusal': {
      const same = flights.filter(
        ({ words, refuses }) => words.includes(claim.word) && refuses === claim.is,
      );
      const isSo = same.length >= claim.count && same.some(({ way }) => claim.ways.includes(way));
      return unless(isSo, claim.is ? 'none such refuses' : 'it refuses');
    }
    case 'link': {
      const [there, back] = [`${claim.from}>${claim.to}`, `${claim.to}>${claim.from}`].map(
        (way) => !standing.cuts.has(way),
      );
      const is = there && back ? 'whole' : there ? 'open' : back ? 'open the other way' : 'cut';
      return unless(is === claim.is, is);
    }
    case 'torn':
      return unless(standing.cuts.size > 0 === claim.is, listed([...standing.cuts]));
    case 'cuts': {
      const isCut = (way: string): boolean => {
        const [a, b] = way.split(/[|>]/);
        return (
          standing.cuts.has(`${a}>${b}`) || (way.includes('|') && standing.cuts.has(`${b}>${a}`))
        );
      };
      const isTrue =
        claim.are.every(isCut) && (!claim.all || claim.are.length === standing.cuts.size);
      return unless(isTrue, listed([...standing.cuts]));
    }
    case 'step': {
      const passed = between(standing.order, claim.from, claim.to);
      return unless(passed.length > 0 === claim.skips, `between them stand ${listed(passed)}`);
    }
    case 'asked': {
      const asks = standing.asking.length > 0 || flights.some((one) => one.asks);
      return unless(asks === claim.is, asks ? 'somebody does' : 'nobody does');
    }
    case 'setup':
      return unless(claim.is.join() === setup.join(), listed(setup));
  }
}

/** Who stands between two nodes of a ring, in its order. */
function between(order: readonly string[], from: string, to: string): readonly string[] {
  const start = order.indexOf(from);
  const turned = [...order.slice(start + 1), ...order.slice(0, start + 1)];
  return turned.slice(0, turned.indexOf(to));
}

/** Votes as the node counts them; and each that another gave must have reached it. */
function ballot(
  node: string,
  painted: readonly string[],
  { standing, heard }: Scene,
): string | null {
  const votes = standing.ballots.get(node)?.votes ?? [];
  const isNamed = painted.some((vote) => vote.includes(' '));
  const counted = isNamed ? votes : votes.map((vote) => vote.split(' ')[1]);
  if (counted.join() !== painted.join()) return listed(votes);
  const unheard = votes.filter((vote) => {
    const [voter = '', says] = vote.split(' ');
    if (voter === node || says === 'pending') return false;
    // Bully's callers count silence as a no.
    const isSilence = says === 'no' && standing.algorithm === 'bully';
    return !isSilence && !heard(voter, node, says === 'yes' ? 'yes' : 'no');
  });
  return unheard.length === 0 ? null : `no such answer has come: ${listed(unheard)}`;
}

function unless(isTrue: boolean, instead: string): string | null {
  return isTrue ? null : instead;
}
