export const ChecklistButton = () => null;
