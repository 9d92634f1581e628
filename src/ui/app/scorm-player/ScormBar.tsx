/** The top bar of a SCORM package: whether the work is saved, the score, full screen and Submit. */
import { Maximize, Minimize, Send } from 'lucide-react';
import type { ReactNode } from 'react';
import { useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { Chip } from '../../components/Chip';
import { CrownIcon } from '../../components/CrownIcon';
import { pageStore } from '../../state/stores/globalUiStore';
import { showNotice } from '../../state/stores/noticeStore';
import { ExportButton } from '../../features/notices/ExportButton';
import { hasSaveFailed, scormSessionStore } from './scormSession';
import './scorm.css';

function watchFullScreen(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  return () => document.removeEventListener('fullscreenchange', listener);
}

function FullScreenButton(): ReactNode {
  const { t } = useTranslation();
  const isFull = useSyncExternalStore(watchFullScreen, () => document.fullscreenElement !== null);
  const toggle = (): void => {
    const change = isFull
      ? document.exitFullscreen()
      : document.documentElement.requestFullscreen();
    change.catch(() =>
      showNotice({ key: 'scorm.noFullScreen', values: {}, tone: 'info', way: null }),
    );
  };
  return (
    <Button
      label={t(isFull ? 'scorm.exitFullScreen' : 'scorm.fullScreen')}
      icon={isFull ? Minimize : Maximize}
      onPress={toggle}
    />
  );
}

export function ScormBar(): ReactNode {
  const { t } = useTranslation();
  const session = useStore(scormSessionStore)!;
  const { player, saveResult, isSavePending, score, allowsResubmission } = session;
  const isFinal = score !== null && !allowsResubmission;
  const saveKey = isSavePending ? 'scorm.saving' : saveResult === 'saved' && 'scorm.workSaved';
  const statusKey = isFinal ? 'scorm.final' : !hasSaveFailed(session) && saveKey;
  return (
    <header className="scorm-bar">
      <div className="row row--nowrap">
        <CrownIcon />
        <h1 dir="auto">{player.title}</h1>
        <p className="note">{statusKey && t(statusKey)}</p>
        {session.isPreview && <Chip>{t('scorm.preview')}</Chip>}
        {score !== null &&
          (session.isScoreInDoubt ? (
            <Chip>{t('scorm.sent', { score })}</Chip>
          ) : (
            <Chip tone="good">{t('scorm.score', { score })}</Chip>
          ))}
        {document.fullscreenEnabled && <FullScreenButton />}
        <Button
          variant="outlined"
          {...(!isFinal && { icon: Send })}
          onPress={() => pageStore.setState({ dialog: 'submit' })}
        >
          {t(isFinal ? 'scorm.result' : 'scorm.submit')}
        </Button>
      </div>
      {session.isWithoutCredit && (
        <p role="alert" className="callout">
          {t('scorm.noCredit')}
        </p>
      )}
      {hasSaveFailed(session) && (
        <div className="row callout">
          <p role="alert">{t(`scorm.unsaved.${saveResult}`)}</p>
          <ExportButton label={t('scorm.downloadWork')} save={player.download} />
          <Button variant="outlined" onPress={session.save}>
            {t('scorm.retry')}
          </Button>
        </div>
      )}
    </header>
  );
}
