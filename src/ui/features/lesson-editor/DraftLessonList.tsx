/** Lists the draft lessons stored on this device, to open or delete them. */
import { Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { Button } from '../../components/Button';
import { deleteStoredDraft, draftStore, getLessonDisplayTitle } from './draftStoreInstance';
import { useStoredDrafts } from './useStoredDrafts';
import '../../components/entry.css';

export function DraftLessonList({ onOpened }: { readonly onOpened: () => void }): ReactNode {
  const { t } = useTranslation();
  const { covers, damaged } = useStoredDrafts();
  const open = useStore(draftStore.store, (state) => state.id);
  return (
    <>
      <ul className="stack writing__kept">
        {covers.map((cover) => {
          const { id, mode, scenes, hasFile } = cover;
          const title = getLessonDisplayTitle(cover);
          return (
            <li className="row row--nowrap row--tight" key={id}>
              <button
                type="button"
                className="entry"
                {...(id === open && { 'aria-current': true })}
                onClick={() => {
                  if (id !== open) draftStore.open(id);
                  onOpened();
                }}
              >
                <span dir="auto" className="entry__title">
                  {title}
                </span>{' '}
                <span className="entry__of">
                  {t('writing.scenesOf', { count: scenes, context: mode ?? '' })}
                  {!hasFile && ` · ${t('writing.notDownloaded')}`}
                </span>
              </button>
              <Button
                label={t('writing.throwAway', { title })}
                icon={Trash2}
                iconSize={16}
                onPress={() => deleteStoredDraft(id)}
              />
            </li>
          );
        })}
      </ul>
      {damaged.length > 0 && <p>{t('writing.damaged', { count: damaged.length })}</p>}
    </>
  );
}
