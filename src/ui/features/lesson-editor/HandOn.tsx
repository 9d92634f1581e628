/**
 * Exports the draft lesson as a file or share link, and lists the other lessons stored on this
 * device.
 */
import { ArrowLeft, Download, FolderOpen, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useStore } from 'zustand';
import type { Lesson } from '../../../lessons';
import { saveText } from '../../lib/saveText';
import { tryExport } from '../../state/actions/tryExport';
import { Press } from '../../components/Press';
import { desk } from './ourDesk';
import { documentOf, withoutNotes } from './finished';
import { LinkPart } from './LinkPart';
import { openForWriting } from './openFile';
import { LessonList } from './YourLessons';

/** Converts a lesson title to a file name that is valid on every operating system. */
function fileName(title: string): string {
  const safe = title.replaceAll(/[^\p{L}\p{N}]+/gu, '-').replaceAll(/^-|-$/g, '');
  return `${safe.toLowerCase() || 'lesson'}.json`;
}

function saveLesson(lesson: Lesson): void {
  saveText(fileName(lesson.title), JSON.stringify(lesson, null, 2));
  desk.markSavedAsFile();
}

/** Returns the current draft as an exportable lesson, or null while it is being built. */
function useDocument(): Lesson | null {
  const draft = useStore(desk.store, (state) => state.draft);
  const [lesson, setLesson] = useState<Lesson | null>(null);
  useEffect(() => {
    let isWanted = true;
    void documentOf(draft).then((made) => isWanted && setLesson(made));
    return () => {
      isWanted = false;
    };
  }, [draft]);
  return lesson;
}

export function HandOn({ onBack }: { readonly onBack: () => void }): ReactNode {
  const { t } = useTranslation();
  const lesson = useDocument();
  const [withNotes, setNotes] = useState(false);
  const isEmpty = lesson === null || lesson.scenes.length === 0;
  const reason = isEmpty ? t('writing.empty') : null;
  return (
    <div className="writing__body">
      <Press
        className="writing__quiet"
        label={t('writing.back')}
        icon={ArrowLeft}
        iconSize={18}
        autoFocus
        onPress={onBack}
      >
        {t('writing.back')}
      </Press>
      <p className="writing__said">{t('writing.opened')}</p>
      <Press
        className="button--outlined"
        label={t('writing.file')}
        icon={Download}
        iconSize={18}
        reason={reason}
        onPress={() => {
          if (lesson === null) return;
          void tryExport(() => saveLesson(lesson));
        }}
      >
        {t('writing.file')}
      </Press>
      <div>
        <LinkPart
          key={String(withNotes)}
          label={t('writing.link')}
          reason={reason}
          lesson={async () => {
            const whole = lesson ?? (await documentOf(desk.store.getState().draft));
            return withNotes ? whole : withoutNotes(whole);
          }}
        />
        <label className="writing__check">
          <input
            type="checkbox"
            checked={withNotes}
            onChange={({ target }) => setNotes(target.checked)}
          />
          {t('writing.withNotes')}
        </label>
      </div>
      <section className="writing__others">
        <h2>{t('writing.others')}</h2>
        <LessonList onOpened={onBack} />
        <div className="writing__row">
          <Press
            className="button--outlined"
            label={t('writing.new')}
            icon={Plus}
            iconSize={18}
            onPress={() => {
              desk.begin();
              onBack();
            }}
          >
            {t('writing.new')}
          </Press>
          <FilePicker onOpened={onBack} />
        </div>
      </section>
    </div>
  );
}

function FilePicker({ onOpened }: { readonly onOpened: () => void }): ReactNode {
  const { t } = useTranslation();
  const picker = useRef<HTMLInputElement>(null);
  return (
    <>
      <Press
        className="button--outlined"
        label={t('writing.open')}
        icon={FolderOpen}
        iconSize={18}
        onPress={() => picker.current?.click()}
      >
        {t('writing.open')}
      </Press>
      <input
        ref={picker}
        hidden
        type="file"
        accept=".json,application/json"
        onChange={({ target }) => {
          const file = target.files?.[0];
          target.value = '';
          if (file !== undefined) void openForWriting(file).then((isOpen) => isOpen && onOpened());
        }}
      />
    </>
  );
}
