/**
 * Checks: what went wrong, in plain words, with the promise behind it and a jump to the event; then what the
 * algorithm promises and keeps; last the simulator's own checks. Two leaders at once are spoken of first: most
 * ask here whether that is allowed.
 */
import { Check, CircleAlert, CircleDashed, GraduationCap, Hourglass, Info } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Breach, Finding } from '../../properties/types';
import { rivalsAfter } from '../../narration/rivals';
import { Press } from '../chrome/Press';
import { useApp, useTick } from '../app';
import { instant } from '../format';
import { WithTerms } from '../glossary/WithTerms';
import { useWords } from '../story';
import type { CheckGroup, CheckSection, Standing } from './checkGroups';
import { sectionsOf } from './checkGroups';
import './checks.css';

const ICONS = {
  holds: Check,
  lesson: GraduationCap,
  bug: CircleAlert,
  stalled: Hourglass,
  unjudged: CircleDashed,
  simulator: Check,
} as const;

function hasViolations({ standing }: CheckSection): boolean {
  return standing === 'bug' || standing === 'stalled' || standing === 'lesson';
}

function renderSection(section: CheckSection): ReactNode {
  return <Section key={section.standing} section={section} />;
}

export function ChecksPanel(): ReactNode {
  const { t, i18n } = useTranslation();
  const { session } = useApp();
  useTick();
  const sections = sectionsOf(session.findings());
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

/** Two crowns beside a tick call for a word. */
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
  const { standing, count, groups } = section;
  const Icon = ICONS[standing];
  return (
    <section className={`checks__section checks__section--${standing}`}>
      <h3>
        <Icon size={18} aria-hidden />
        {t(`checks.title.${standing}`, { count })}
      </h3>
      <p className="checks__aside">{t(`checks.means.${standing}`)}</p>
      {groups.map((group) => (
        <Group key={group.assumes} group={group} standing={standing} />
      ))}
    </section>
  );
}

function Group(props: { readonly group: CheckGroup; readonly standing: Standing }): ReactNode {
  const { group, standing } = props;
  const { t } = useTranslation();
  const { assumes, findings } = group;
  const unmet = standing === 'unjudged' || standing === 'lesson';
  const condition = assumes !== '' && (
    <p className="checks__aside">
      {t(unmet ? 'checks.assumedNot' : 'checks.assumes', { what: assumes })}
    </p>
  );
  const isBroken = findings.some(({ breach }) => breach !== null);
  return (
    <div className="checks__group">
      {!isBroken && condition}
      <ul>
        {findings.map((finding) => (
          <CheckLine key={finding.id} finding={finding} />
        ))}
      </ul>
      {isBroken && condition}
    </div>
  );
}

function CheckLine({ finding }: { readonly finding: Finding }): ReactNode {
  const { t } = useTranslation();
  const { id, breach, why } = finding;
  const claim = t(finding.claim, { defaultValue: finding.claim });
  return (
    <li className="check">
      <p>
        <WithTerms text={breach === null ? claim : t('checks.happened', { what: breach.why })} />{' '}
        <span className="check__id">{id}</span>
      </p>
      {breach !== null && <Broken finding={finding} breach={breach} claim={claim} />}
      {breach === null && why !== '' && <p className="check__why">{t('checks.remark', { why })}</p>}
    </li>
  );
}

/** Behind what went wrong: the promise, why it was none here, and the way to that event. */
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
