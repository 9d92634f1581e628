/** Lists the draft lessons stored on this device, to open or delete them. */
import { Plus, Trash2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { useId, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import { useApp } from '../../state/context/appContext';
import { closeDialogAndFocusCaption } from '../../state/actions/closeDialog';
import { Button } from '../../components/Button';
import { isEditingLesson } from '../../state/stores/lessonStore';
import { draftStore, getLessonDisplayTitle, offerToRestoreDraft } from './draftStoreInstance';
import { toggleLessonEditor } from './toggleLessonEditor';
import { browserDraftStorage } from './browserDraftStorage';
import { listStoredDrafts, loadDraft } from './draftStorage';

/** Rereads the stored drafts whenever storage may have changed. */
function useStoredDrafts(): ReturnType<typeof listStoredDrafts> {
  const revision = useStore(draftStore.store, (state) => state.revision);
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- the storage changes with every revision
  return useMemo(() => listStoredDrafts(browserDraftStorage), [revision]);
}

export function DraftLessonList({ onOpened }: { readonly onOpened: () => void }): ReactNode {
  const { t } = useTranslation();
  const { covers, damaged } = useStoredDrafts();
  const open = useStore(draftStore.store, (state) => state.id);
  const discard = (id: string): void => {
    const draft = loadDraft(browserDraftStorage, id)?.draft;
    draftStore.throwAway(id);
    if (draft !== undefined) offerToRestoreDraft(draft);
  };
  return (
    <>
      <ul className="writing__kept">
        {covers.map((cover) => {
          const { id, mode, scenes, hasFile } = cover;
          const title = getLessonDisplayTitle(cover);
          return (
            <li key={id}>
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
                onPress={() => discard(id)}
              />
            </li>
          );
        })}
      </ul>
      {damaged.length > 0 && <p>{t('writing.damaged', { count: damaged.length })}</p>}
    </>
  );
}

/** The draft list as shown in the library, with a button to start a new lesson. */
export function DraftLessonsSection(): ReactNode {
  const { t } = useTranslation();
  const app = useApp();
  const id = useId();
  const open = (): void => {
    closeDialogAndFocusCaption();
    if (!isEditingLesson(app.stores.lesson.getState())) toggleLessonEditor(app);
  };
  return (
    <section aria-labelledby={id}>
      <h3 id={id}>{t('writing.others')}</h3>
      <DraftLessonList onOpened={open} />
      <Button
        variant="outlined"
        icon={Plus}
        onPress={() => {
          draftStore.begin();
          open();
        }}
      >
        {t('writing.new')}
      </Button>
    </section>
  );
}
