/**
 * The Checks panel lists violated properties first, then the safety, liveness and message
 * complexity properties with their assumptions. If two nodes appear to be leader, an explanation
 * comes at the top, because that is the most common reason to open the panel.
 */
import {
  Check,
  CircleAlert,
  CircleDashed,
  GraduationCap,
  Hammer,
  Hourglass,
  Info,
} from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getLoadedProperties } from '../../../../properties/registry';
import type { Violation, PropertyResult } from '../../../../properties/types';
import { describeLeaderConflict } from '../../../../narration/cluster-status/leaderConflictCaptions';
import { Button } from '../../../components/Button';
import { useApp, useSessionTick } from '../../../state/context/appContext';
import { pageStore } from '../../../state/stores/globalUiStore';
import { GlossaryText } from '../../glossary/GlossaryText';
import { usePhraseFormatter } from '../../../lib/translateCaptions';
import type { PropertyResultGroup, PropertyResultSection } from './groupPropertyResults';
import { buildPropertyResultSections } from './groupPropertyResults';
import { useTimeFormatter } from '../../../../i18n/initTranslations';
import './propertyChecksPanel.css';

const VIOLATION_ICONS = { lesson: GraduationCap, bug: CircleAlert, stalled: Hourglass } as const;

function hasViolations({ verdict }: PropertyResultSection): boolean {
  return verdict !== 'holds';
}

function renderSection(section: PropertyResultSection): ReactNode {
  return <Section key={`${section.category} ${section.verdict}`} section={section} />;
}

export function PropertyChecksPanel(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { session } = useApp();
  useSessionTick();
  const { algorithm } = session;
  const { bug } = algorithm;
  const findings = session.findings();
  const isBugHidden = findings.some(({ id, breach }) => id === bug?.property && breach === null);
  const sections = buildPropertyResultSections(
    findings,
    getLoadedProperties(algorithm),
    bug?.property,
  );
  const time = times.instant(session.frontier.us);
  return (
    <div className="stack stack--loose stack--start checks">
      <ConflictingLeadersNote />
      {isBugHidden && <p>{t('checks.bugIntact', { property: bug?.property })}</p>}
      {sections.filter(hasViolations).map(renderSection)}
      <Button
        variant="outlined"
        icon={Hammer}
        iconSize={16}
        onPress={() => pageStore.setState({ dialog: 'breakIt' })}
      >
        {t('checks.breakIt')}
      </Button>
      <Deviations />
      {sections.filter((section) => !hasViolations(section)).map(renderSection)}
      <p className="muted">{t('checks.upTo', { time })}</p>
    </div>
  );
}

/** Explains why two nodes can appear as leader while the safety properties still hold. */
function ConflictingLeadersNote(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const say = usePhraseFormatter(session.algorithm);
  const conflict = describeLeaderConflict(session, session.playhead.event);
  if (conflict === null) return null;
  return (
    <p>
      <GlossaryText text={say(conflict)} /> {t('checks.rivals')}
    </p>
  );
}

function Deviations(): ReactNode {
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { deviations } = useApp().session;
  if (deviations.length === 0) return null;
  return (
    <section>
      <h3>
        <Info size={18} aria-hidden />
        {t('checks.deviations')}
      </h3>
      {deviations.map(({ key, text, us }) => (
        <p key={key} className="muted">
          <GlossaryText text={t('checks.deviation', { time: times.instant(us), text })} />
        </p>
      ))}
    </section>
  );
}

function Section({ section }: { readonly section: PropertyResultSection }): ReactNode {
  const { t } = useTranslation();
  const { category, verdict, count, groups } = section;
  const Icon = verdict === 'holds' ? null : VIOLATION_ICONS[verdict];
  const status = verdict === 'lesson' ? 'expected' : 'violated';
  const hasBug = useApp().session.algorithm.bug !== undefined;
  const cause = hasBug && verdict !== 'lesson' ? 'switchedOn' : verdict;
  const meaning = verdict === 'holds' || category === 'simulator' ? category : cause;
  return (
    <section className={`checks__section--${verdict}`}>
      <h3>
        {Icon !== null && <Icon size={18} aria-hidden />}
        {verdict === 'holds'
          ? t(`category.${category}`)
          : t(`checks.${status}`, { category: t(`category.${category}`), count })}
      </h3>
      <p className="muted">{t(`checks.means.${meaning}`)}</p>
      {groups.map((group) => (
        <Group key={`${group.assumed} ${group.assumes}`} group={group} />
      ))}
    </section>
  );
}

function Group({ group }: { readonly group: PropertyResultGroup }): ReactNode {
  const { t } = useTranslation();
  const { assumes, assumed, findings: results } = group;
  return (
    <div className="stack stack--tight indented checks__group">
      <ul className="stack">
        {results.map((result) => (
          <CheckLine key={result.id} finding={result} />
        ))}
      </ul>
      {(assumed || assumes !== '') && (
        <p className="note">
          {assumes === '' ? t('checks.noAssumptions') : t('checks.assumes', { what: assumes })}
        </p>
      )}
    </div>
  );
}

function CheckLine({ finding: result }: { readonly finding: PropertyResult }): ReactNode {
  const { t } = useTranslation();
  const { id, breach: violation, why, inconclusive } = result;
  const statement = t(result.claim, { defaultValue: result.claim });
  const Icon = inconclusive ? CircleDashed : Check;
  return (
    <li className="stack stack--tight stack--start check">
      <p>
        {violation === null && (
          <Icon
            className={inconclusive ? 'check__icon' : 'check__icon check__icon--holds'}
            size={16}
            role="img"
            aria-label={t(`checks.${inconclusive ?? 'holds'}`)}
          />
        )}
        <GlossaryText
          text={violation === null ? statement : t('checks.happened', { what: violation.why })}
        />{' '}
        <span className="mono muted">{id}</span>
      </p>
      {violation !== null && (
        <ViolationDetails finding={result} breach={violation} claim={statement} />
      )}
      {inconclusive && (
        <p className="check__why">
          {t(inconclusive === 'unchecked' ? 'checks.uncheckedWhy' : 'checks.unmet', { why })}
        </p>
      )}
    </li>
  );
}

/** Shows the violated property, any unmet assumption, and a button that jumps to the event. */
function ViolationDetails(props: {
  readonly finding: PropertyResult;
  readonly breach: Violation;
  readonly claim: string;
}): ReactNode {
  const { finding: result, breach: violation, claim: statement } = props;
  const { t } = useTranslation();
  const times = useTimeFormatter();
  const { controls, mode } = useApp();
  const explain = (): void => {
    controls.seekEvent(violation.event + 1);
    mode.send({ type: 'explain', property: result.id });
  };
  const jumpLabel = t('checks.go', { time: times.instant(violation.us) });
  return (
    <>
      <p className="muted check__why">
        {t('checks.rule', { claim: statement })}
        {result.unmet !== '' && ` ${t('checks.unmet', { why: result.unmet })}`}
      </p>
      <Button variant="outlined" onPress={() => controls.seekEvent(violation.event + 1)}>
        {jumpLabel}
      </Button>
      <Button variant="outlined" onPress={explain}>
        {t('checks.how')}
      </Button>
    </>
  );
}
