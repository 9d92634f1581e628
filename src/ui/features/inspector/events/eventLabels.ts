/**
 * Short event labels, used for both display and text search. Labels are cached per event kind and
 * node pair, so that a million rows stay cheap.
 */
import type { TFunction } from 'i18next';
import { formatCommandEvent } from '../../../../session/commands/describeCommand';
import { isDeadlineEvent } from '../../../../session/goals/isDeadlineEvent';
import type { RunView } from '../../../../session/types';
import type { EventMatcher } from './filteredEventList';
import { getAlgorithmI18nNamespace } from '../../../../i18n/initTranslations';

export class EventLabels implements EventMatcher {
  private readonly cache = new Map<string, string>();
  private readonly lowercaseCache = new Map<string, string>();

  constructor(
    private readonly run: RunView,
    private readonly t: TFunction,
  ) {}

  getLabel(event: number): string {
    const { run } = this;
    const sent = run.trace.messageOf(event);
    if (sent >= 0) {
      const { type, from, to, fate } = run.trace.sent(sent);
      const kind = run.trace.kind(event);
      const key = kind === 'drop' ? `event.drop.${fate}` : `event.${kind}`;
      return this.memoize(`${key} ${type} ${from} ${to}`, () => this.t(key, { type, from, to }));
    }
    const { kind, actor, timer, command } = run.trace.event(event);
    const node = actor ?? '';
    if (kind === 'deliver') return this.memoize(`own ${node}`, () => this.t('event.own', { node }));
    if (timer !== null) {
      const key = isDeadlineEvent(run, event) ? 'event.deadline' : 'event.timer';
      return this.memoize(`${key} ${timer.name} ${timer.key} ${node}`, () => {
        const name = [this.timerName(timer.name), timer.key].join(' ').trim();
        return this.t(key, { node, timer: name });
      });
    }
    if (command !== null) return formatCommandEvent(run, command);
    return this.memoize(`${kind} ${node}`, () => this.t(`event.${kind}`, { node }));
  }

  /** True if all the lowercase words occur in the event's label. */
  has(event: number, words: readonly string[]): boolean {
    const text = this.getLabel(event);
    let lower = this.lowercaseCache.get(text);
    if (lower === undefined) {
      lower = text.toLowerCase();
      this.lowercaseCache.set(text, lower);
    }
    for (const word of words) if (!lower.includes(word)) return false;
    return true;
  }

  concerns(event: number, actor: number): boolean {
    const { command } = this.run.trace.event(event);
    if (command === null) return false;
    const node = this.run.world.ids[actor] ?? '';
    return this.run.commands[command]?.outcome?.targets.includes(node) ?? false;
  }

  private memoize(key: string, words: () => string): string {
    let known = this.cache.get(key);
    if (known === undefined) {
      known = words();
      this.cache.set(key, known);
    }
    return known;
  }

  private timerName(name: string): string {
    const { algorithm } = this.run;
    const wait = algorithm.presentation.waits[name];
    return wait === undefined
      ? name
      : this.t(wait.word, { ns: getAlgorithmI18nNamespace(algorithm) });
  }
}
