/**
 * Stacks the app's toast notices in a free corner of the stage, or above the playback bar on narrow
 * screens.
 */
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Notice } from '../../state/stores/noticeStore';
import { closeNotice, noticeStore } from '../../state/stores/noticeStore';
import { getPageWidth } from '../../lib/pageWidth';
import { useIsPanelOpen } from '../../state/context/useIsPanelOpen';
import { Button } from '../../components/Button';

/** Wall-clock time after which a notice that needs no response is dismissed automatically. */
const DONE_MS = 5000;
const INFO_MS = 12_000;
/** On narrower pages a notice covers the caption, so only alerts persist. */
const NARROW_PAGE_PX = 640;

export function Notices(): ReactNode {
  const { t } = useTranslation();
  const notices = useStore(noticeStore, (state) => state.notices);
  return (
    <div className="notices" role="log" aria-label={t('notice.region')}>
      {notices.map((notice) => (
        <NoticeCard key={notice.id} notice={notice} />
      ))}
    </div>
  );
}

function NoticeCard({ notice }: { readonly notice: Notice }): ReactNode {
  const { t } = useTranslation();
  const { id, key, values, tone, way } = notice;
  useEffect(() => {
    const isPersistent = tone === 'alert' || (tone === 'watch' && getPageWidth() >= NARROW_PAGE_PX);
    if (isPersistent) return;
    const timer = window.setTimeout(closeNotice, tone === 'done' ? DONE_MS : INFO_MS, id);
    return () => window.clearTimeout(timer);
  }, [id, tone]);
  // Close a "what to watch" notice when a panel opens, because the panel needs the space.
  const isInPanelsWay = useIsPanelOpen() && tone === 'watch';
  useEffect(() => {
    if (isInPanelsWay) closeNotice(id);
  }, [isInPanelsWay, id]);
  return (
    <div className={`notice notice--${tone}`} {...(tone === 'alert' && { role: 'alert' })}>
      <p dir="auto">{t(key, values)}</p>
      {way !== null && (
        <Button
          className="button--outlined"
          label={t(way.key)}
          onPress={() => {
            closeNotice(id);
            way.go();
          }}
        >
          {t(way.key)}
        </Button>
      )}
      <Button label={t('notice.close')} icon={X} iconSize={16} onPress={() => closeNotice(id)} />
    </div>
  );
}
