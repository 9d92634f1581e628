/** The components that explain a violation. They load together, on first use. */
export { ExploreBanner } from './ExploreBanner';
export { StoryPage } from './StoryPage';
export { ViolationPanel } from './ViolationPanel';
