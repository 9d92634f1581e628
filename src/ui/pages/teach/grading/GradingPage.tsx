/** The grading page under Teach, for homework, programs and answers to a lesson's tasks. */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { gradingTexts } from '../../../../i18n/en/teach/grading';
import { registerUiTranslations } from '../../../../i18n/initTranslations';
import { Button } from '../../../components/Button';
import { handleFileDrop } from '../../../components/forms/FileInput';
import { OwnTabOffer } from '../../../components/OwnTabOffer';
import { PageLink } from '../../../components/PageLink';
import { ProgressBar } from '../../../components/ProgressBar';
import { hasTemporaryStorage } from '../../../lib/detectHosting';
import { useDocumentTitle } from '../../../lib/useDocumentTitle';
import { gradingRequestStore } from '../../../state/actions/openGradingPage';
import { useKeepFocusInside } from '../../../lib/useKeepFocusInside';
import { useApp } from '../../../state/context/appContext';
import { ActivityPicker } from './ActivityPicker';
import { EarlyEndWarning } from './EarlyEndWarning';
import { IndexHeading } from '../../../features/syllabus/IndexHeading';
import { GradingChoice } from './GradingChoice';
import { RosterField, SubmissionsField, addSubmissions } from './GradingInputs';
import { GradingResults } from './GradingResults';
import { OtherVersionWarning } from './OtherVersionWarning';
import { storageFailureStore } from './gradingStorage';
import {
  cancelGrading,
  chooseActivity,
  gradingStore,
  listSubmitted,
  removeClass,
} from './gradingStore';
import { listDroppedFiles } from './readChosenFiles';
import { showGradingError, startGrading, takeGradingRequest } from './startGrading';
import './grading.css';

registerUiTranslations(gradingTexts);

const dropSubmissions = handleFileDrop(
  (_, all) => void listDroppedFiles(all).then(addSubmissions, showGradingError),
);

export function GradingPage(): ReactNode {
  const { t } = useTranslation();
  const { modes } = useApp();
  const { activity, version, result, error } = useStore(gradingStore);
  const request = useStore(gradingRequestStore);
  const page = useRef<HTMLDivElement>(null);
  useKeepFocusInside(page);
  useEffect(takeGradingRequest, [request]);
  useDocumentTitle(t('button.answers'));
  return (
    <div ref={page} tabIndex={-1} className="grading stack" onDrop={dropSubmissions}>
      <div className="row row--spread">
        <IndexHeading title={t('button.answers')} intro={t('grading.intro')} />
        <PageLink
          to={{ kind: 'index', view: 'teach' }}
          className="button grading__back"
          onFollow={modes.navigate}
        >
          <ArrowLeft size={18} aria-hidden />
          {t('grading.toTeach')}
        </PageLink>
      </div>
      <div className="grading__inputs">
        <fieldset className="card stack">
          <legend>{t('grading.activity')}</legend>
          <p className="note">{t('grading.activityHelp')}</p>
          <ActivityPicker
            needsSubmissions
            activity={activity}
            onChoose={(one) => void chooseActivity(one)}
          />
          <GradingChoice />
        </fieldset>
        <SubmissionsField />
        {activity?.kind !== 'lesson' && <RosterField />}
      </div>
      {activity && <OtherVersionWarning activity={activity} />}
      {activity?.kind === 'homework' && <EarlyEndWarning loaded={activity.loaded} />}
      {error !== '' && (
        <p role="alert" className="callout">
          {error}
        </p>
      )}
      {activity && version && result ? (
        <GradingResults activity={activity} id={version.id} result={result} />
      ) : (
        <GradeButton />
      )}
      <p role="status" className="visually-hidden">
        {result && t('grading.finished')}
      </p>
      {activity && <StorageNote />}
    </div>
  );
}

function GradeButton(): ReactNode {
  const { t } = useTranslation();
  const state = useStore(gradingStore);
  const { progress, activity } = state;
  return (
    <>
      <div className="row">
        <Button
          variant={progress ? 'outlined' : 'primary'}
          disabledReason={listSubmitted(state).length === 0 ? t('grading.noInput') : null}
          onPress={progress ? cancelGrading : () => void startGrading().catch(showGradingError)}
        >
          {t(progress ? 'grading.cancel' : 'grading.grade')}
        </Button>
        {progress && (
          <p>
            {t('grading.progress', { percent: Math.floor(100 * (progress.share ?? 0)) })}{' '}
            {activity?.kind === 'assignment' && (
              <span className="muted">{t('grading.resumes')}</span>
            )}
          </p>
        )}
      </div>
      {progress && <ProgressBar label={t('grading.grading')} value={progress.share} />}
    </>
  );
}

function StorageNote(): ReactNode {
  const { t } = useTranslation();
  const hasFailed = useStore(storageFailureStore);
  const storedKey = hasTemporaryStorage() ? 'storage.temporary' : 'grading.stored';
  const [isAsking, setAsking] = useState(false);
  return (
    <div className="row note">
      <OwnTabOffer />
      <p aria-live="polite">
        {t(isAsking ? 'grading.confirmDelete' : hasFailed ? 'grading.notStored' : storedKey)}
      </p>
      <Button variant="link" onPress={() => setAsking(!isAsking)}>
        {t(isAsking ? 'grading.keep' : 'grading.askToDelete')}
      </Button>
      {isAsking && (
        <Button variant="outlined" onPress={() => void removeClass()}>
          {t('grading.delete')}
        </Button>
      )}
    </div>
  );
}
