/**
 * Single events in English, where the face has no sentence of its own: what became of a message, and the
 * general sentences of steps. These are put together from clauses: what happened, what changed, what was
 * sent. A step has one of each or none, so the catalogue holds every combination under
 * `step_<cause>_<change>_<send>`.
 */

/** A message that arrives and waits, or does not arrive. */
const messages = {
  nothing: 'Nothing changes.',
  dropLost: '“{{message}}” from {{from}} to {{to}} is lost on the way.',
  dropCut: '“{{message}}” from {{from}} does not reach {{to}}: the link is cut.',
  dropCrashed: '“{{message}}” from {{from}} is never read: {{to}} is down.',
  dropBlocked: '“{{message}}” from {{from}} to {{to}} is stopped: such messages are blocked.',
  dropOwnBlocked: '“{{message}}” of {{from}} to itself is stopped: such messages are blocked.',
  dropOwn: '{{from}} is down and never handles its own “{{message}}”.',
  dropByHand: '“{{message}}” from {{from}} to {{to}} is dropped by hand.',
  dropped: '“{{message}}” from {{from}} to {{to}} is not delivered.',
  arriveDown: '“{{message}}” from {{from}} waits for {{to}}, which is down.',
  arrivePaused: '“{{message}}” from {{from}} waits at {{to}}, which is paused.',
  arriveWriting: '“{{message}}” from {{from}} waits at {{to}}, which is writing to its disk.',
  arriveBusy: '“{{message}}” from {{from}} waits at {{to}}, behind what came before it.',
};

/** Why a node acted. Two forms: before what it did, and as a sentence alone. */
const CAUSES: { readonly [cause: string]: string | readonly [string, string] } = {
  start: '{{node}} starts',
  restart: '{{node}} is up again with what its disk kept',
  restartWiped: '{{node}} is up again with an empty disk',
  deliver: '{{node}} gets “{{message}}” from {{from}}',
  own: '{{node}} gets its own “{{message}}”',
  timer: ['When its {{timer}} ends, {{node}}', 'The {{timer}} of {{node}} ends'],
  written: ['Once its disk write is done, {{node}}', 'The disk write of {{node}} is done'],
  request: '{{node}} gets a request of a client',
  act: '{{node}} is told by hand what to do',
};

/** What changed in the node. `In`: with the algorithm's own word and number of the try. */
const CHANGES = {
  '': '',
  leads: 'takes the lead',
  leadsIn: 'takes the lead in {{word}} {{attempt}}',
  follows: 'follows {{leader}}',
  followsIn: 'follows {{leader}} in {{word}} {{attempt}}',
  forgets: 'no longer knows a leader',
  opens: 'starts an election',
  opensIn: 'starts an election in {{word}} {{attempt}}',
  becomes: 'becomes “{{role}}”',
} as const;

/** What it sent, or else what it now waits for. */
const SENDS = {
  '': '',
  one: 'sends “{{sent}}” to {{to}}',
  many: 'sends “{{sent}}” to {{count}} nodes',
  mixed: 'sends {{count}} messages',
  self: 'sends “{{sent}}” to itself',
  writes: 'begins to write to its disk',
  waits: 'sets its {{wait}}',
} as const;

/** "a, b and c". */
function joined(clauses: readonly string[]): string {
  const said = clauses.filter((text) => text !== '');
  return [said.slice(0, -1).join(', '), said.at(-1)].filter(Boolean).join(' and ');
}

function combined(): { readonly [key: string]: string } {
  const all: { [key: string]: string } = {};
  for (const [cause, begins] of Object.entries(CAUSES)) {
    for (const [change, changed] of Object.entries(CHANGES)) {
      for (const [send, sent] of Object.entries(SENDS)) {
        const did = joined([changed, sent]);
        let text = joined([String(begins), changed, sent]);
        if (typeof begins !== 'string') text = did === '' ? begins[1] : `${begins[0]} ${did}`;
        all[`step_${cause}_${change}_${send}`] = `${text}.`;
      }
    }
  }
  return all;
}

export const stepTexts: { readonly [key: string]: string } = { ...messages, ...combined() };
