/** Adds a library item to the draft lesson, and keeps the library open. */
import { Check, Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { notify } from '../../state/stores/noticeStore';
import { Button } from '../../components/Button';
import type { LibraryItem } from './libraryItems';

interface Props {
  readonly offer: LibraryItem;
  readonly onAdded: () => void;
}

export function AddToLessonButton({ offer: { title, add }, onAdded }: Props): ReactNode {
  const { t } = useTranslation();
  const [isAdded, setAdded] = useState(false);
  const handlePress = async (): Promise<void> => {
    try {
      await add();
      setAdded(true);
      onAdded();
    } catch {
      notify({ key: 'notice.loadFailed', values: {}, tone: 'alert', way: null });
    }
  };
  return (
    <Button
      className="button--outlined"
      label={t(isAdded ? 'library.added' : 'library.add', { title })}
      icon={isAdded ? Check : Plus}
      iconSize={18}
      onPress={() => void handlePress()}
    />
  );
}
