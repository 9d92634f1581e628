/**
 * English caption templates for commands. Longer sentences are built from clauses, and every
 * combination is generated up front so that each translation key exists.
 */
import { formatNameList } from './phraseFormat';

type Texts = { [key: string]: string };

/** Clauses for a clock's new rate, indexed by the first part of the template key. */
const RATES: { readonly [key: string]: string } = {
  '': '',
  Fast: 'now runs {{rate}}% fast',
  Slow: 'now runs {{rate}}% slow',
  True: 'now runs at the correct rate',
};
/** Clauses for a clock jump, indexed by the second part of the template key. */
const JUMPS: { readonly [key: string]: string } = {
  '': '',
  Ahead: 'jumps forward by {{span, duration}}',
  Back: 'jumps back by {{span, duration}}',
};

/** Turns "runs" and "jumps" into "run" and "jump" for sentences about several clocks. */
function pluralizeVerbs(clause: string): string {
  return clause.replace(/\b(run|jump)s\b/g, '$1');
}

function buildClockTexts(): Texts {
  const all: Texts = {};
  for (const [rate, runs] of Object.entries(RATES)) {
    for (const [jump, jumps] of Object.entries(JUMPS)) {
      const clauses = [jumps, runs].filter((text) => text !== '').join(' and ');
      const sentence = clauses === '' ? 'is unchanged' : clauses;
      all[`clock${rate}${jump}`] = `{{node}}'s clock ${sentence}.`;
      const many = clauses === '' ? 'are unchanged' : pluralizeVerbs(clauses);
      all[`clock${rate}${jump}Many`] = `The clocks of {{nodes}} ${many}.`;
    }
  }
  return all;
}

/** Caption clauses that say which network links a settings change affects. */
const SCOPES: { readonly [key: string]: string } = {
  Network: 'on all links',
  Link: 'between {{from}} and {{to}}',
  LinkOneWay: 'from {{from}} to {{to}}',
  LinkSome: 'on some links involving {{nodes}}',
};
/**
 * Optional caption clauses that describe the new network settings, in the order used in the
 * translation key.
 */
const DELAYS: { readonly [key: string]: string } = {
  '': '',
  Delay: 'take {{delay, ms}}',
  Curve: 'take about {{p50, duration}} (99th percentile: {{p99, duration}})',
};
const LOSSES: { readonly [key: string]: string } = {
  '': '',
  Loss: 'are lost {{loss}}% of the time',
};
const DUPLICATIONS: { readonly [key: string]: string } = {
  '': '',
  Copies: 'are duplicated {{duplicate}}% of the time',
};
const ORDERS: { readonly [key: string]: string } = {
  '': '',
  Fifo: 'arrive in order',
  Free: 'may be reordered',
};

function buildLinkRuleTexts(): Texts {
  const all: Texts = {};
  for (const [place, where] of Object.entries(SCOPES)) {
    for (const [delay, delayed] of Object.entries(DELAYS)) {
      for (const [loss, lost] of Object.entries(LOSSES)) {
        for (const [copy, copied] of Object.entries(DUPLICATIONS)) {
          for (const [order, ordered] of Object.entries(ORDERS)) {
            const clauses = [delayed, lost, copied, ordered].filter((text) => text !== '');
            if (clauses.length === 0) continue;
            const key = `set${place}${delay}${loss}${copy}${order}`;
            all[key] = `From now on, messages ${where} ${formatNameList(clauses)}.`;
          }
        }
      }
    }
  }
  return all;
}

/** Caption wording for the kinds of events that can be put on hold, keyed by their initials. */
const HELD: { readonly [key: string]: string } = {
  M: 'messages',
  T: 'timers',
  W: 'disk writes',
  MT: 'messages and timers',
  MW: 'messages and disk writes',
  TW: 'timers and disk writes',
  MTW: 'messages, timers and disk writes',
};

function buildHoldTexts(): Texts {
  const all: Texts = {};
  for (const [kinds, held] of Object.entries(HELD)) {
    all[`hold${kinds}`] = `From now on, ${held} are held until you release them.`;
    all[`hold${kinds}Some`] = `From now on, ${held} at {{nodes}} are held until you release them.`;
  }
  return all;
}

const advancedCommandTexts: Texts = {
  wipe: '{{node}} crashes and its disk is wiped, so all of its persistent state is lost.',
  wipeMany:
    '{{nodes}} are now down and their disks are wiped, so all of their persistent state is lost.',
  wipeRobs: '{{node}} crashes and its disk is wiped, so {{leader}} loses its majority.',
  wipeManyRobs:
    '{{nodes}} are now down and their disks are wiped, so {{leader}} loses its majority.',
  wipeLeader: '{{node}}, the leader{for}, crashes and its disk is wiped.',
  wipeBeliever: '{{node}}, which believed it was the leader, crashes and its disk is wiped.',
  wipeDown: "{{node}}'s disk is wiped while the node is down.",
  wipeKeep: '{{node}} is now down, and its disk has lost everything except “{{kept}}”.',
  wipeKeepMany: '{{nodes}} are now down, and their disks have lost everything except “{{kept}}”.',
  restartWiped: '{{node}} restarts with an empty disk.',
  restartWipedMany: '{{nodes}} restart, at least one of them with an empty disk.',
  restartWipedLeads:
    '{{node}} restarts with an empty disk and immediately becomes the leader{for}.',
  dropMessage: 'The {{message}} message from {{from}} to {{to}} is dropped.',
  duplicate: 'The {{message}} message from {{from}} to {{to}} is duplicated.',
  delay: 'The {{message}} message from {{from}} to {{to}} is delayed by {{span, duration}}.',
  deliver: 'The {{message}} message from {{from}} to {{to}} arrives immediately.',
  act: '{{node}} receives the command “{{action}}”.',
  actAbout: '{{node}} receives the command “{{action}}” for {{whom}}.',
  actMany: '{{nodes}} receive the command “{{action}}”.',
  setParams: 'The parameters change to {{what}}.',
  setNodeParams: 'The parameters of {{nodes}} change to {{what}}.',
  diskStuck: "{{node}}'s disk stalls, so the node will block on its next write.",
  diskStuckMany: 'The disks of {{nodes}} stall, so each node will block on its next write.',
  diskWorks: "{{node}}'s disk is working again.",
  diskWorksMany: 'The disks of {{nodes}} are working again.',
  diskSlow: "{{node}}'s disk now takes up to {{span, duration}} per write.",
  diskSlowMany: 'The disks of {{nodes}} now take up to {{span, duration}} per write.',
  diskFast: "{{node}}'s disk now completes writes instantly.",
  diskFastMany: 'The disks of {{nodes}} now complete writes instantly.',
  chooseMessage: 'The {{message}} message from {{from}} to {{to}} is released.',
  chooseTimer: "{{node}}'s {{timer}} is no longer on hold.",
  chooseTimerMany: 'The {{timer}} is no longer on hold at {{nodes}}.',
  chooseWrite: "{{node}}'s disk write is no longer on hold.",
  chooseWriteMany: 'The disk writes of {{nodes}} are no longer on hold.',
  unhold: 'All held events are released.',
};

/** Templates for the most common commands. */
const basicCommandTexts = {
  crash: '{{node}} crashes.',
  crashMany: '{{nodes}} crash.',
  crashRobs: '{{node}} crashes, so {{leader}} loses its majority.',
  crashManyRobs: '{{nodes}} crash, so {{leader}} loses its majority.',
  crashLeader: '{{node}}, the leader{for}, crashes.',
  crashBeliever: '{{node}}, which believed it was the leader, crashes.',
  restart: '{{node}} restarts.',
  restartMany: '{{nodes}} restart.',
  restartLeads: '{{node}} restarts and immediately becomes the leader{for}.',
  pause: '{{node}} is paused, and its incoming messages are queued.',
  pauseMany: '{{nodes}} are paused, and their incoming messages are queued.',
  pauseFor: '{{node}} is paused for {{span, duration}}, and its incoming messages are queued.',
  pauseForMany:
    '{{nodes}} are paused for {{span, duration}}, and their incoming messages are queued.',
  resume: '{{node}} resumes.',
  resumeMany: '{{nodes}} resume.',
  resumeAttempt: '{{node}} resumes and immediately starts an election{for}.',
  partition: 'The network is partitioned into {{groups}}.',
  partitionRobs: 'The network is partitioned into {{groups}}, so {{leader}} loses its majority.',
  partitionAround:
    'The network is partitioned into {{groups}}, but every side can still reach {{between}}.',
  partitionAroundRobs:
    'The network is partitioned into {{groups}}, but every side can still reach {{between}}. As a result, {{leader}} loses its majority.',
  heal: 'The network heals, and all links are up again.',
  cut: 'The link between {{from}} and {{to}} is cut.',
  cutRobs: 'The link between {{from}} and {{to}} is cut, so {{leader}} loses its majority.',
  cutOneWay: 'The link from {{from}} to {{to}} is cut in that direction.',
  cutOneWayRobs: 'The link from {{from}} to {{to}} is cut, so {{leader}} loses its majority.',
  cutSides: '{{from}} can no longer communicate with {{to}}.',
  cutSidesRobs: '{{from}} can no longer communicate with {{to}}, so {{leader}} loses its majority.',
  cutSome: 'Some links between {{nodes}} are cut.',
  cutSomeRobs: 'Some links between {{nodes}} are cut, so {{leader}} loses its majority.',
  join: 'The link between {{from}} and {{to}} is restored.',
  joinOneWay: 'The link from {{from}} to {{to}} is restored.',
  joinSome: 'Some links between {{nodes}} are restored.',
  block: 'From now on, {{types}} messages are blocked{{where}}.',
  unblock: '{{types}} messages are no longer blocked{{where}}.',
  timeout: '{{node}} times out.',
  timeoutMany: '{{nodes}} time out.',
  timeoutNamed: "{{node}}'s {{timer}} expires early.",
  timeoutAttempt: '{{node}} times out and starts an election{for}.',
  requestPut: 'A client asks {{node}} to set “{{item}}” to “{{value}}”.',
  requestGet: 'A client asks {{node}} for the value of “{{item}}”.',
};

/** Derives the power loss templates from the crash templates. */
function buildPowerLossTexts(): Texts {
  const all: Texts = {};
  for (const [key, text] of Object.entries(basicCommandTexts)) {
    if (!key.startsWith('crash')) continue;
    const sentence = text.replace('crashes', 'loses power').replace('crash', 'lose power');
    all[key.replace('crash', 'power')] = sentence;
  }
  return all;
}

export const commandCaptionTexts: { readonly [key: string]: string } = {
  ...basicCommandTexts,
  ...buildPowerLossTexts(),
  ...advancedCommandTexts,
  ...buildClockTexts(),
  ...buildLinkRuleTexts(),
  ...buildHoldTexts(),
};
