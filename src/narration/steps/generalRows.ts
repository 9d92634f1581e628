/** The rows of events that no rule has a row for. A student's program has only these. */
import type { Step, TranslatablePhrase } from '../../engine/protocol';
import type { RunView } from '../../session/types';
import { formatCaptionMessageName } from '../captions/captionMessageName';
import { markAsTranslationKey } from '../phraseFormat';
import type { PhrasePlaceholderValues } from '../phraseFormat';

const MESSAGE = '<{{message}}|{{type}}>';
const TERM = '<{{word}} {{attempt}}|a new {{word}}>';

/** By their actions. A released action must stay, as in `RuleDefinition.action`. */
const ROWS = {
  lead: 'become[s|] the leader',
  follow: 'follow[s|] {{leader, node}}',
  yield: 'step[s|] down for {{leader, node}}',
  resign: 'step[s|] down',
  'enter(word, attempt)': `move[s|] to ${TERM}`,
  'leadOn(word, attempt)': `lead[s|] on in ${TERM}`,
  forget: '[has|have] no leader now',
  startElection: 'start[s|] <an election|elections>',
  'startElection(word, attempt)':
    '[starts an election|start elections]< for {{word}} {{attempt}}|>',
  'become(role)': '[is|are] now “{{role}}”',
  startUp: 'start[s|] up',
  // The command's row has already said that the node restarts.
  recover: 'recover[s|] from disk',
  startUnsaved: 'start[s|] with no saved state',
  startWiped: 'start[s|] with an empty disk',
  'get(message)': `get[s|] ${MESSAGE}`,
  'miss(message)': `miss[es|] ${MESSAGE} from {{peers}}`,
  'queue(message)': `[has|have] ${MESSAGE} waiting`,
  'timeOut(timer)': 'time[s|] out: {{timer}}',
  finishWrite: 'finish[es|] <a disk write|disk writes>',
  getRequest: 'get[s|] <a request|requests>',
  getCommand: 'get[s|] <a command|commands>',
} as const;

type Actions = { readonly [key: string]: keyof typeof ROWS };

/** By the change in a generic caption's key. A change that is not listed is told by its cause. */
const CHANGE_ACTIONS: Actions = {
  leads: 'lead',
  leadsIn: 'lead',
  follows: 'follow',
  followsIn: 'follow',
  yields: 'yield',
  yieldsIn: 'yield',
  resignsIn: 'resign',
  entersIn: 'enter(word, attempt)',
  keepsIn: 'enter(word, attempt)',
  staysIn: 'leadOn(word, attempt)',
  forgets: 'forget',
  opens: 'startElection',
  opensIn: 'startElection(word, attempt)',
  becomes: 'become(role)',
};

/** By the cause in a generic caption's key, or by the event's kind. */
const CAUSE_ACTIONS: Actions = {
  start: 'startUp',
  restart: 'recover',
  restartUnsaved: 'startUnsaved',
  restartWiped: 'startWiped',
  deliver: 'get(message)',
  drop: 'miss(message)',
  arrive: 'queue(message)',
  timer: 'timeOut(timer)',
  written: 'finishWrite',
  request: 'getRequest',
  act: 'getCommand',
};

/** By the key of a lost message's caption. */
const DROP_ROWS: { readonly [key: string]: string } = {
  dropCrashed: `[is|are] down and miss[es|] ${MESSAGE} from {{peers}}`,
  dropByHand: `miss[es|] ${MESSAGE} from {{peers}}: dropped`,
  dropCut: `miss[es|] ${MESSAGE} from {{peers}}: link down`,
};

export interface Row {
  readonly template: string;
  readonly key: string;
  readonly action: string;
  readonly values: PhrasePlaceholderValues;
}

/** An algorithm's text `row.gets.TYPE` says in plain words that a node gets that message. */
export function getGeneralRow(
  run: RunView,
  { event, message }: Step,
  caption: TranslatablePhrase,
): Row {
  const [, cause = '', change = ''] = /:step_([^_]*)_([^_]*)_/.exec(caption.key) ?? [];
  const timer = event.timer?.name ?? '';
  const wait = run.algorithm.presentation.waits[timer];
  const name = formatCaptionMessageName(run, message);
  const action = CHANGE_ACTIONS[change] ?? CAUSE_ACTIONS[cause] ?? CAUSE_ACTIONS[event.kind]!;
  const specific =
    action === 'get(message)'
      ? run.algorithm.presentation.texts.en[`row.gets.${message?.type}`]
      : DROP_ROWS[caption.key.split(':')[1] ?? ''];
  return {
    template: specific ?? ROWS[action],
    key: action,
    action,
    values: {
      ...caption.values,
      message: name,
      type: name.replace(/(?!^)\(.*/s, ''),
      timer: wait === undefined ? timer : markAsTranslationKey(wait.word),
    },
  };
}
