// Generated from server/disclosure/download_audience.hpp by `node web/build/download_audiences.mjs`. Do not edit.

/** @type {Record<string, 'publishing' | 'organisers' | 'auditors'>} */
// prettier-ignore
export const AUDIENCES = {
  "report.html": "publishing",
  "strategy.docx": "organisers",
  "strategy.html": "organisers",
  "minutes.docx": "organisers",
  "progress.docx": "organisers",
  "slides.pptx": "organisers",
  "strategy.pptx": "organisers",
  "agenda.json": "organisers",
  "comparison.json": "organisers",
  "attendance.xlsx": "organisers",
  "votes.xlsx": "auditors",
  "votes.csv": "auditors",
  "log.xlsx": "auditors",
  "log.csv": "auditors",
  "log.jsonl": "auditors",
  "hand-over.zip": "auditors",
  "ballots": "auditors"
};
