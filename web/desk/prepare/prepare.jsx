export const Prepare = () => <main class="prepare" />;
export const SaveStatus = () => null;
export const UndoButtons = () => null;
