/**
 * The caption of a paused run tells an event and how things stand, in either order. Here the two are told apart by the
 * words with which the second begins, so that each is held against what it is about.
 */

const NODE = String.raw`[a-z]+\d+`;

/** Sentences about how things stand, and those that go on with them. */
const STANDS = new RegExp(
  [
    String.raw`^Nobody (?:leads|gets the)\b`,
    String.raw`^(?:Every node is down|Only \d+ of \d+ (?:nodes|servers) )`,
    String.raw`^${NODE} leads(?: in \w+ \d+| from the start)?(?::|;|, because|, but (?:cannot|reaches|it is paused))`,
    String.raw`^${NODE} is elected(?: in \w+ \d+)? and tells the others\.`,
    String.raw`^${NODE} (?:still )?believes it leads(?: (?:in )?\w+ \d+)?[,;]`,
    String.raw`^(?:Unless it can renew|If ${NODE} hears of no(?: leader|ne)|Down:|Not awake:|Its questions (?:do not )?reach)`,
    String.raw`^The (?:old )?\w+ of ${NODE} runs for another`,
    String.raw`^${NODE} is (?:down: without it|paused: until it goes on) nobody can`,
    String.raw`^No node that is up reaches a server|^The network is torn`,
    String.raw`^The disk of ${NODE} is stuck, so|^Its disk is stuck|^${NODE} is no voter any more and`,
    String.raw`^${NODE} has won, and leads once|^${NODE} still believes it leads\.|^A node has to ask them|^Nothing new is happening`,
    // What it takes to win, and what is out of the ordinary under a leader.
    String.raw`^A (?:node|replica) wins |^The winner is known|^A quorum must vote for the same|^The most recent log wins|^There is no leader until a quorum joins|^Votes are ranked by|^Nothing is decided yet|^Only the servers can|^They disagree on who`,
    String.raw`^The membership is changing|^${NODE}'s log is \d+ entries behind|^Its log is missing an entry|^${NODE} is (?:a learner,|not a member of the)`,
    String.raw`^The disk of ${NODE} is stuck: that node|^${NODE} has lost its place in the queue, and has not noticed`,
    String.raw`^Requests are queuing|^Some API servers are still stopped|^${NODE} is the leader, but it is faulty\.|^It orders all API servers to stop|^When it wakes up, `,
    // Beside a cut: who leads, and what the others can do without it.
    String.raw`^${NODE} leads(?: in \w+ \d+)?\.$`,
    String.raw`^(?:${NODE}, )*${NODE} cannot talk with `,
    String.raw`^Links are cut, but every`,
    String.raw`^${NODE} is the leader, but (?:the ring is|.* not know that\.)|^Until (?:that node restarts|it heals and)|^(?:Its|Their) election has stalled`,
    String.raw`^${NODE} leads(?: on its side, but|, but| all the same:) (?:${NODE}, )*${NODE} (?:can|do)`,
  ].join('|'),
);

export interface Parts {
  readonly event: string;
  readonly standing: string;
}

export function partsOf(text: string): Parts {
  const sentences = text.split(/(?<=\.) (?=\S)/);
  const stands = (sentence: string): boolean => STANDS.test(sentence);
  return {
    event: sentences.filter((one) => !stands(one)).join(' '),
    standing: sentences.filter(stands).join(' '),
  };
}
