/** Stands beside every link that is handed out. Says who can open it, and lets the user enter the course site. */
import { Globe, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { courseSiteTexts } from '../../../i18n/en/teach/courseSite';
import { registerUiTranslations } from '../../../i18n/initTranslations';
import { LINK_REACH_TEXTS } from '../../../scenario/links/linkReach';
import { Button } from '../../components/Button';
import { isScormPackage } from '../../lib/detectHosting';
import { findReachWarning, setCourseSite, useCourseSite } from '../../lib/shareUrl';
import { CourseSiteForm } from './CourseSiteForm';
import './courseSite.css';

registerUiTranslations(courseSiteTexts);

interface Props {
  /** Shows the form at once, also on a public site, unless a course site was entered. */
  readonly asksForSite?: boolean;
  /** Another way to reach people who cannot open the link. */
  readonly children?: ReactNode;
}

export function LinkReach({ asksForSite = false, children }: Props): ReactNode {
  const { t } = useTranslation();
  const site = useCourseSite();
  const [isEditing, setEditing] = useState(false);
  const [isStored, setStored] = useState(true);
  const box = useRef<HTMLDivElement>(null);
  const warning = findReachWarning();
  if (isScormPackage || (warning === null && site === null && !asksForSite)) return null;
  const showForm = (isShown: boolean): void => {
    flushSync(() => setEditing(isShown));
    box.current?.querySelector<HTMLElement>('input, button')?.focus();
  };
  const Icon = warning === null ? Globe : TriangleAlert;
  return (
    <div ref={box} className="callout link-reach" data-public={warning === null}>
      <p aria-live="polite">
        <Icon size={18} aria-hidden />
        <span>
          <b>{warning ?? LINK_REACH_TEXTS.anyone}</b>{' '}
          {site !== null && (
            <span className="link-reach__site">
              {t('site.current')}{' '}
              <a href={site} target="_blank" rel="noreferrer">
                {site}
              </a>
            </span>
          )}
          {!isStored && t('site.notStored')}
        </span>
      </p>
      {isEditing || (asksForSite && site === null) ? (
        <CourseSiteForm
          site={site}
          offersPublishing={!asksForSite}
          onCancel={isEditing ? () => showForm(false) : null}
          onChoose={(chosen) => {
            setStored(setCourseSite(chosen));
            showForm(false);
          }}
        />
      ) : (
        <div className="row">
          <Button
            variant="outlined"
            aria-label={t(site === null ? 'site.enter' : 'site.changeLabel')}
            onPress={() => showForm(true)}
          >
            {t(site === null ? 'site.enter' : 'site.change')}
          </Button>
          {warning !== null && children}
        </div>
      )}
    </div>
  );
}

/** A student needs no course site, because grading reads a submission from any address. */
export function SubmissionReach(): ReactNode {
  const { t } = useTranslation();
  const warning = findReachWarning();
  return (
    warning !== null && (
      <p className="note">
        {warning} {t('site.submission')}
      </p>
    )
  );
}
