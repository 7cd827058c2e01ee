export const ResultChart = () => null;
