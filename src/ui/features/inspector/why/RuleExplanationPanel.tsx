/**
 * The Why panel shows the algorithm's pseudocode. Rules that the event applied are highlighted with
 * the values of their conditions, and rules that it skipped show which condition failed.
 */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Step } from '../../../../engine/protocol';
import { describeEvent } from '../../../../narration/captions/stepCaptions';
import { getProgramOutput } from '../../../../session/programEventDetails';
import { useApp } from '../../../state/context/appContext';
import { Button } from '../../../components/Button';
import { GlossaryText } from '../../glossary/GlossaryText';
import { getAlgorithmI18nNamespace, useTimeFormatter } from '../../../../i18n/initTranslations';
import { usePhraseFormatter } from '../../../lib/translateCaptions';
import { EventCause } from './EventCause';
import { PseudocodeRule } from './PseudocodeRule';
import type { RuleSelection } from './appliedRules';
import { getSelectedRuleIndex, getAppliedRuleIds, findCaptionRuleIndex } from './appliedRules';
import { useCaptionEventDetails } from './useEventDetails';
import './ruleExplanationPanel.css';

/** The maximum number of events to step through when looking for the next applied rule. */
const MAX_EVENTS_TO_SEARCH = 64;

export function RuleExplanationPanel(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { presentation, guards, rules } = session.algorithm;
  const step = useCaptionEventDetails();
  const [chosen, setChosen] = useState<RuleSelection | null>(null);
  const applied = getAppliedRuleIds(step);
  const event = step?.event.number ?? -1;
  const place = getSelectedRuleIndex(
    chosen,
    event,
    findCaptionRuleIndex(applied, step, presentation),
  );
  const groups = useMemo(() => [...new Set(rules.map(({ group }) => group))], [rules]);
  return (
    <div className="why">
      <div className="stack stack--tight why__now">
        <RuleStepper applied={applied} place={place} step={step} onChoose={setChosen} />
        {step === null ? <p>{t('why.start')}</p> : <EventSummary step={step} />}
      </div>
      {groups.map((group) => (
        <section key={group}>
          <h3>{group}</h3>
          {rules
            .filter((rule) => rule.group === group)
            .map((rule) => {
              const isInStep = step !== null && (rule.belongsTo?.(step) ?? true);
              return (
                <PseudocodeRule
                  key={rule.id}
                  rule={rule}
                  state={isInStep ? getRuleState(rule.id, applied, place) : 'passed'}
                  conditions={isInStep ? (guards?.[rule.id]?.(step) ?? null) : null}
                  scrollKey={`${event} ${place}`}
                />
              );
            })}
        </section>
      ))}
      <AlgorithmAssumptions />
    </div>
  );
}

function getRuleState(
  id: string,
  applied: readonly string[],
  place: number,
): 'shown' | 'applied' | 'passed' {
  if (applied[place] === id) return 'shown';
  return applied.includes(id) ? 'applied' : 'passed';
}

/** Describes the event and its cause. */
function EventSummary({ step }: { readonly step: Step }): ReactNode {
  const { session } = useApp();
  const say = usePhraseFormatter(session.algorithm);
  const output = getProgramOutput(session, step.event.number);
  return (
    <>
      <p className="why__said">
        <GlossaryText text={say(describeEvent(session, step.event.number))} />
      </p>
      <EventCause step={step} />
      {output.length > 0 && <pre className="why__output">{output.join('\n')}</pre>}
    </>
  );
}

interface RuleStepperProps {
  readonly applied: readonly string[];
  readonly place: number;
  readonly step: Step | null;
  readonly onChoose: (place: RuleSelection) => void;
}

/**
 * Buttons that step through the rules that an event applied, and then to the next event that
 * applied a rule.
 */
function RuleStepper({ applied, place, step, onChoose }: RuleStepperProps): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session, controls, stores } = useApp();
  const event = step?.event.number ?? -1;
  const go = (by: 1 | -1): void => {
    const within = place + by;
    if (within >= 0 && within < applied.length) {
      if (stores.player.getState().playing) controls.pause();
      return onChoose({ event, place: within });
    }
    for (let tries = 0; tries < MAX_EVENTS_TO_SEARCH; tries++) {
      const from = session.playhead.event;
      if (by > 0) controls.eventForward();
      else controls.eventBack();
      const now = session.playhead.event - 1;
      if (now < 0 || session.playhead.event === from) return;
      const { length } = getAppliedRuleIds(session.step(now));
      if (length > 0) return onChoose({ event: now, place: by > 0 ? 0 : length - 1 });
    }
  };
  const id = applied[place];
  return (
    <div className="why__steps" role="group" aria-label={t('why.steps')}>
      <Button
        label={t('why.previousRule')}
        icon={ChevronLeft}
        disabledReason={event < 0 ? t('why.noneBefore') : null}
        onPress={() => go(-1)}
      />
      <div className="why__step">
        {step !== null && (
          <p className="note">
            {t('why.event', { event: event + 1, time: times.instant(step.event.us) })}
          </p>
        )}
        <p className="strong">
          {id === undefined
            ? t('why.noRule')
            : t('why.rule', { rule: id, place: place + 1, count: applied.length })}
        </p>
      </div>
      <Button label={t('why.nextRule')} icon={ChevronRight} onPress={() => go(1)} />
    </div>
  );
}

/** Lists the algorithm's assumptions and how this implementation differs from its source. */
function AlgorithmAssumptions(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const { presentation } = session.algorithm;
  const ns = getAlgorithmI18nNamespace(session.algorithm);
  const lists = [
    { title: t('why.assumes'), keys: presentation.about.assumes },
    { title: t('why.differs'), keys: presentation.about.differs },
  ].filter(({ keys }) => keys.length > 0);
  return (
    <>
      {lists.map(({ title, keys }) => (
        <section key={title}>
          <h3>{title}</h3>
          <ul className="stack bullets">
            {keys.map((key) => (
              <li key={key}>
                <GlossaryText text={t(key, { ns })} />
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  );
}
