/**
 * How an algorithm looks and speaks: the closed vocabulary of its face. Types only; part of the
 * contract, imported through `protocol.ts`. Scene draws these, narration speaks them, and no other room
 * ever asks which algorithm it is.
 */
import type {
  AnyMessage,
  Fact,
  Json,
  NodeId,
  PartState,
  Step,
  Micros,
  WorldView,
} from './protocol';

/**
 * Marks that need no colour. `keeps`: in charge of something other than the lead that the run is about (the
 * leader of a store, the holder of a lock): the mark of its kind in a solid disc.
 */
export type RoleGlyph = 'crown' | 'hand' | 'plain' | 'waiting' | 'electing' | 'keeps';

/** Outline of a message: told apart without colour. */
export type MessageShape = 'request' | 'grant' | 'refusal' | 'answer' | 'announce' | 'routine';

/** Colour roles of the tokens; never a literal colour. */
export type ColourRole = 'ask' | 'yes' | 'no' | 'lead' | 'quiet';

/** How one message looks. A function where it depends on the fields (a vote granted or refused). */
export interface MessageFace {
  /** Key of the word on its pill. */
  readonly word: string;
  /** One or two letters for the degree of detail where words do not fit. */
  readonly initial: string;
  readonly shape: MessageShape;
  readonly colour: ColourRole;
  /**
   * What it carries that the eye should follow: the id of a ring's token, a fencing token, a ballot.
   * Written on the pill behind its word, and alone on the mark where words do not fit. At most 4
   * characters are drawn.
   */
  readonly carries?: number | string;
}

/**
 * What a node is, whatever its role: the mark inside its disc while its role is plain. `server` is a
 * candidate as every algorithm has them, `store` a replica of a service, `client` a program that uses
 * one, `person` a customer, `bank` what must not be done twice, `gateway` a server that answers people.
 */
export type KindGlyph = 'server' | 'store' | 'client' | 'person' | 'bank' | 'gateway';

/**
 * Where nodes of a kind stand. `main`: where the layout says (the ring, the circle, the lower tier).
 * `service`: the upper tier. `callers`: at the side (on a phone below): who asks the leader for
 * something. `resource`: at the other side (on a phone above): what the leader acts upon.
 */
export type KindPlace = 'main' | 'service' | 'callers' | 'resource';

/** How nodes of one kind look. Kinds without an entry are servers at the main place. */
export interface KindFace {
  readonly glyph: KindGlyph;
  /** Key of the word for one node of the kind (replica, client, bank). */
  readonly word: string;
  readonly place: KindPlace;
  /** Instead of the face's own, whose state is of another type. */
  readonly badge?: Face['badge'];
  readonly variables?: Face['variables'];
  /** What embedded parts keep, by their name: listed after the node's own. */
  readonly parts?: { readonly [part: string]: Pick<Face, 'variables'> };
}

/**
 * An instant at which something runs out. Either the due of a timer that is armed now, or an instant
 * that a state holds, read on the clock of the node that holds it (a node's `ctx.now`).
 */
export type Until =
  | { readonly timer: string; readonly of: NodeId; readonly key?: string }
  | { readonly untilUs: Micros; readonly clock: NodeId };

/**
 * The closed vocabulary of ornaments a state may wear; scene alone draws them. `label` is always a key
 * of the face's texts: the legend explains the mark with it.
 */
export type Ornament =
  /** One segment per voter in the voters' positions; `notch` = how many win. */
  | {
      readonly kind: 'voters';
      /** True if its yes is a vote for this node to lead: how many it has is then told. */
      readonly areVotes?: boolean;
      readonly notch: number;
      readonly voters: readonly {
        readonly node: NodeId;
        readonly vote: 'yes' | 'no' | 'pending';
      }[];
      /** What is counted, if not votes (promises, acceptances). */
      readonly label?: string;
    }
  /** A window that runs out at the due of a timer of this node. Gone with the timer. */
  | {
      readonly kind: 'window';
      readonly timer: string;
      readonly key?: string;
      readonly label: string;
    }
  /**
   * An arc that runs down to an instant, on whosever clock. `wholeUs`: what a full ring stands for.
   * `danger`: what runs out is the last reprieve (jeopardy, grace).
   */
  | {
      readonly kind: 'arc';
      readonly until: Until;
      readonly wholeUs: Micros;
      readonly label: string;
      readonly danger?: boolean;
    }
  /**
   * A lease as two arcs of one ring: outside what the service will wait, inside what the holder still
   * believes in, each on its own clock. Where the holder's reaches further than the service's, the
   * difference is marked as danger. Null: that side has none (any more).
   */
  | {
      readonly kind: 'lease';
      readonly wholeUs: Micros;
      readonly holder: Until | null;
      readonly service: Until | null;
      readonly label: string;
    }
  /**
   * Cells of a log: the term (or ballot) of each of the last entries, null for a slot that is still
   * empty; the position of the first cell from 1; and up to which position entries are committed.
   */
  | {
      readonly kind: 'log';
      readonly first: number;
      readonly cells: readonly (number | null)[];
      readonly committed: number;
    }
  /**
   * What this node holds: a ring's own id, the number of its lock. `swallowed`: what it last stopped.
   * `spent`: whoever gave it has taken it back, and the node does not know yet.
   */
  | {
      readonly kind: 'token';
      readonly value: number | string;
      readonly swallowed?: number | string;
      readonly spent?: boolean;
      readonly label?: string;
    }
  /** A line to the one node it watches. In a herd all lines go to the head. */
  | { readonly kind: 'sight'; readonly to: NodeId; readonly label?: string }
  /** The one it is connected to: a client's replica. */
  | { readonly kind: 'tie'; readonly to: NodeId; readonly label?: string }
  /** Its place in a queue, from 1; `number`: the sequence or revision that gives it this place. */
  | {
      readonly kind: 'queue';
      readonly place: number;
      readonly number?: number;
      readonly label?: string;
    }
  /** The highest token seen at a door, and the last that was turned away. Null: none yet. */
  | {
      readonly kind: 'door';
      readonly number: number | string | null;
      readonly refused?: number | string;
      readonly label?: string;
    }
  /** Whom it has given its voice while it knows no leader: a vote cast, a promise made. */
  | { readonly kind: 'backs'; readonly node: NodeId; readonly label?: string }
  /** A figure of a workload (charges, answers): a word, with its number if it has one; `alarm` where it must not be. */
  | {
      readonly kind: 'count';
      readonly word: string;
      readonly value?: number | string;
      readonly alarm?: boolean;
    };

/** A template and its values: what every sentence is before it is put into words. */
export interface Phrase {
  /** Key in the face's texts or in the page's catalogue. */
  readonly key: string;
  readonly values?: { readonly [name: string]: string | number };
}

/** A ring: who sends to whom. Everything may be left out. */
export interface RingFace {
  /** The order around the ring, if it is not the order of `nodes`. */
  readonly order?: (world: WorldView) => readonly NodeId[];
  /** Whom this node sends to now; left out: the next node in order that is up. */
  readonly next?: (state: PartState, world: WorldView, node: NodeId) => NodeId | null;
  /** Messages run both ways around. */
  readonly bothWays?: (params: object) => boolean;
}

/** What must run out before anybody new may lead: a lease or a session of one that is gone. */
export interface Held {
  /** Key of its word: "lease". */
  readonly what: string;
  /** Whose it is; null: it is kept from everybody. */
  readonly of: NodeId | null;
  /** True if not even that node can use it again: it has started anew or given it up since. */
  readonly isOld?: boolean;
  /** The type of message that ends it sooner: while one is on its way, nobody can say how long it lasts. */
  readonly endedBy?: string;
  readonly until: Until;
  readonly wholeUs: Micros;
  /** Key of what the legend says of its arc. */
  readonly label: string;
}

/** Why nobody leads yet, in a sentence of the face. */
export interface Awaited extends Phrase {
  /** Until when, where that is known: `{{left}}` in the sentence. */
  readonly until?: Until;
}

/** Some that the only leader will never reach, or not again, by itself: why, and the one way on. */
export interface Stranded {
  readonly phrase: Phrase;
  readonly wayOn: 'restart' | 'timeout' | 'heal' | 'replay';
  /** Whom to restart, or who shall begin an election. */
  readonly node?: NodeId;
}

/** A documented difference from the source or the real system that is reported in the runs it affects. */
export interface Deviation {
  /** One of the keys in `about.differs`. */
  readonly key: string;
  /** True if the difference takes effect in this step. `facts` are all facts of the run so far. */
  readonly appliesTo: (step: Step, facts: readonly Fact[]) => boolean;
  /** It affects ordinary runs too, so the page lists it without showing a notice. */
  readonly isRoutine?: true;
}

/** How an algorithm looks and speaks: data only, drawn and spoken by others. */
export interface Face {
  readonly roles: {
    readonly [role: string]: {
      readonly glyph: RoleGlyph;
      readonly word: string;
      /** Key of what the legend says of its glyph, where the word alone does not say what such a node does. */
      readonly does?: string;
      /** Such a node does not belong to the cluster: nobody waits for it, and it need not know who leads. */
      readonly outside?: true;
      /** Such a node does not ask for the lead when its patience ends: no countdown is drawn. */
      readonly passive?: true;
      /** A default role that the algorithm may never use, so the fuzzer is not required to reach it. */
      readonly isOptional?: true;
    };
  };
  /** By name of the kind (`Algorithm.kinds` and those of workloads). */
  readonly kinds?: { readonly [kind: string]: KindFace };
  readonly messages: { readonly [type: string]: (message: AnyMessage) => MessageFace };
  /** True for traffic that recurs when nothing is wrong (heartbeats, pings). */
  readonly routine: (message: AnyMessage) => boolean;
  /** Timers worth an arc. `detection`: its longest setting is how long a dead leader can go unnoticed. */
  readonly waits: {
    readonly [timer: string]: {
      readonly word: string;
      readonly arc: boolean;
      readonly detection?: boolean;
      /** The leader sends a round of heartbeats each time it sets this timer. */
      readonly heartbeat?: boolean;
      /** Key of what the legend says of its arc: what the node does when it has run out. */
      readonly until?: string;
    };
  };
  /** One routine period and the longest detection timeout, in us, from resolved params. */
  readonly periods: (params: object) => {
    readonly routineUs: Micros;
    readonly detectionUs: Micros;
  };
  /** Key of the word for one attempt, where attempts are not what badges count. */
  readonly attemptWord?: string;
  /**
   * Key of why whoever leads does ("it holds the lock"). Sentences then give this reason instead of the
   * number of the attempt, which only machines compare.
   */
  readonly leadsBy?: string;
  /**
   * The same where the number of the attempt stays ("a majority elected it", in term 2): a key for this leader. `began`:
   * it has led since the run began; null: there is no more to say than that.
   */
  readonly electedBy?: (leader: {
    readonly node: NodeId;
    readonly world: WorldView;
    readonly params: object;
    readonly began: boolean;
  }) => string | null;
  /** While nobody leads: what keeps others from it for a time; null: nothing. */
  readonly heldBy?: (world: WorldView) => Held | null;
  /** While nobody leads: what is still missing, where only the algorithm knows; null: nothing of its own. */
  readonly awaits?: (world: WorldView) => Awaited | null;
  /** While one node leads: what is out of the ordinary under it, said in place of why it leads; null: nothing. */
  readonly underLeader?: (world: WorldView, leader: NodeId) => Phrase | null;
  /** Key of what a paused node that believes it leads will do when it wakes up, without asking; null: nothing. */
  readonly onWaking?: (world: WorldView, node: NodeId) => string | null;
  /** Asked while one node leads and nothing but routine is on its way; null: all is well, or mends itself. */
  readonly stranded?: (world: WorldView, leader: NodeId) => Stranded | null;
  /**
   * Actions that are asked of the leader about other nodes and take their ids (add to the cluster, remove from it):
   * whether there is anything to do about this one now.
   */
  readonly aboutNodes?: {
    readonly [action: string]: (world: WorldView, node: NodeId) => boolean;
  };
  /** The badge of a node: word key and value (term 2), or null. */
  readonly badge: (state: PartState) => { readonly word: string; readonly value: number } | null;
  /** Sentence of a step in which this rule was the telling one; null: the general sentence. */
  readonly sentences: { readonly [rule: string]: (step: Step) => Phrase | null };
  /** The paper's variables for the Node panel, in order: name, value, on disk or not. */
  readonly variables: (state: PartState) => readonly {
    readonly name: string;
    readonly value: Json;
    readonly durable: boolean;
    readonly help?: string;
  }[];
  readonly ornaments: (state: PartState, world: WorldView, node: NodeId) => readonly Ornament[];
  /** Keys of sentences for the page: what the algorithm assumes, and where this one differs from its source. */
  readonly about: { readonly assumes: readonly string[]; readonly differs: readonly string[] };
  readonly deviations?: readonly Deviation[];
  /**
   * `ring`: in order, neighbour to neighbour, closed up over a node that is down. `circle`: everyone
   * talks to everyone. `tiers`: the `service` above, `main` below. Above 25 nodes at the main place
   * the scene may choose a grid instead of a circle.
   */
  readonly layout: 'ring' | 'circle' | 'tiers';
  readonly ring?: RingFace;
  /** All texts of this algorithm by language, then key. i18next templates: `{{name}}`. */
  readonly texts: { readonly en: { readonly [key: string]: string } };
}
