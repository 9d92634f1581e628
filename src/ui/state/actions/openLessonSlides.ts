/** Opens the Slides dialog for a lesson that is not playing. The page action `slides` opens it for what is shown. */
import { createStore } from 'zustand/vanilla';
import type { LoadedLesson } from '../../../lessons';
import { pageStore } from '../stores/globalUiStore';

export type SlidesRequest = { readonly lesson: LoadedLesson } | { readonly lectureId: string };

export const slidesRequestStore = createStore<SlidesRequest | null>(() => null);

export function openLessonSlides(request: SlidesRequest): void {
  slidesRequestStore.setState(request, true);
  pageStore.setState({ dialog: 'slides' });
}
