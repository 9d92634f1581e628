/**
 * The Checks panel: violations first, each with a jump to its event, then the safety, liveness and message
 * complexity properties with their assumptions. A note on two simultaneous leaders comes before everything else,
 * because that is what most users open the panel to ask about.
 */
import { Check, CircleAlert, CircleDashed, GraduationCap, Hourglass, Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { propertiesOf } from '../../../properties/registry';
import type { Breach, Finding } from '../../../properties/types';
import { rivalsAfter } from '../../../narration/rivals';
import { Press } from '../../components/Press';
import { useApp, useTick } from '../../state/context/app';
import { instant } from '../../../i18n/format';
import { WithTerms } from '../glossary/WithTerms';
import { useWords } from '../../lib/story';
import type { CheckGroup, CheckSection } from './checkGroups';
import { buildSections } from './checkGroups';
import './checks.css';

const VIOLATION_ICONS = { lesson: GraduationCap, bug: CircleAlert, stalled: Hourglass } as const;

function hasViolations({ verdict }: CheckSection): boolean {
  return verdict !== 'holds';
}

function renderSection(section: CheckSection): ReactNode {
  return <Section key={`${section.category} ${section.verdict}`} section={section} />;
}

export function ChecksPanel(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  useTick();
  const { algorithm } = session;
  const sections = buildSections(
    session.findings(),
    propertiesOf(algorithm.id, algorithm.workload?.id),
  );
  const time = instant(session.frontier.us, i18n.language);
  return (
    <div className="checks">
      <Rivals />
      {sections.filter(hasViolations).map(renderSection)}
      <Deviations />
      {sections.filter((section) => !hasViolations(section)).map(renderSection)}
      <p className="checks__aside checks__end">{t('checks.upTo', { time })}</p>
    </div>
  );
}

/** Explains why two nodes can appear as leader while the safety properties still hold. */
function Rivals(): ReactNode {
  const { t } = useTranslation();
  const { session } = useApp();
  const say = useWords(session.algorithm);
  const rivals = rivalsAfter(session, session.playhead.event);
  if (rivals === null) return null;
  return (
    <p className="checks__rivals">
      <WithTerms text={say(rivals)} /> {t('checks.rivals')}
    </p>
  );
}

function Deviations(): ReactNode {
  const { t, i18n } = useTranslation();
  const { deviations } = useApp().session;
  if (deviations.length === 0) return null;
  return (
    <section className="checks__section">
      <h3>
        <Info size={18} aria-hidden />
        {t('checks.deviations')}
      </h3>
      {deviations.map(({ key, text, us }) => (
        <p key={key} className="checks__aside">
          <WithTerms text={t('checks.deviation', { time: instant(us, i18n.language), text })} />
        </p>
      ))}
    </section>
  );
}

function Section({ section }: { readonly section: CheckSection }): ReactNode {
  const { t } = useTranslation();
  const { category, verdict, count, groups } = section;
  const Icon = verdict === 'holds' ? null : VIOLATION_ICONS[verdict];
  const status = verdict === 'lesson' ? 'expected' : 'violated';
  const meaning = verdict === 'holds' || category === 'simulator' ? category : verdict;
  return (
    <section className={`checks__section checks__section--${verdict}`}>
      <h3>
        {Icon !== null && <Icon size={18} aria-hidden />}
        {verdict === 'holds'
          ? t(`category.${category}`)
          : t(`checks.${status}`, { category: t(`category.${category}`), count })}
      </h3>
      <p className="checks__aside">{t(`checks.means.${meaning}`)}</p>
      {groups.map((group) => (
        <Group key={`${group.assumed} ${group.assumes}`} group={group} />
      ))}
    </section>
  );
}

function Group({ group }: { readonly group: CheckGroup }): ReactNode {
  const { t } = useTranslation();
  const { assumes, assumed, findings } = group;
  return (
    <div className="checks__group">
      <ul>
        {findings.map((finding) => (
          <CheckLine key={finding.id} finding={finding} />
        ))}
      </ul>
      {(assumed || assumes !== '') && (
        <p className="checks__aside">
          {assumes === '' ? t('checks.noAssumptions') : t('checks.assumes', { what: assumes })}
        </p>
      )}
    </div>
  );
}

function CheckLine({ finding }: { readonly finding: Finding }): ReactNode {
  const { t } = useTranslation();
  const { id, breach, why, assumed } = finding;
  const claim = t(finding.claim, { defaultValue: finding.claim });
  const Icon = assumed ? Check : CircleDashed;
  return (
    <li className="check">
      <p>
        {breach === null && (
          <Icon
            className={assumed ? 'check__icon check__icon--holds' : 'check__icon'}
            size={16}
            role="img"
            aria-label={t(assumed ? 'checks.holds' : 'checks.notViolated')}
          />
        )}
        <WithTerms text={breach === null ? claim : t('checks.happened', { what: breach.why })} />{' '}
        <span className="check__id">{id}</span>
      </p>
      {breach !== null && <Broken finding={finding} breach={breach} claim={claim} />}
      {breach === null && why !== '' && (
        <p className="check__why">{t(assumed ? 'checks.remark' : 'checks.unmet', { why })}</p>
      )}
    </li>
  );
}

/** Shows the violated property, any unmet assumption, and a button that jumps to the event. */
function Broken(props: {
  readonly finding: Finding;
  readonly breach: Breach;
  readonly claim: string;
}): ReactNode {
  const { finding, breach, claim } = props;
  const { t, i18n } = useTranslation();
  const { controls } = useApp();
  const go = t('checks.go', { time: instant(breach.us, i18n.language) });
  return (
    <>
      <p className="check__why checks__aside">
        {t('checks.rule', { claim })}
        {finding.unmet !== '' && ` ${t('checks.unmet', { why: finding.unmet })}`}
      </p>
      <Press
        className="button--outlined"
        label={go}
        onPress={() => controls.seekEvent(breach.event + 1)}
      >
        {go}
      </Press>
    </>
  );
}
