META
key;value
description;A district's budget
num_projects;3
num_votes;4
budget;1000
vote_type;cumulative
rule;greedy
PROJECTS
project_id;cost;name
7;600;"The ""new"" library; east wing"
8;500;Park
9;399.5;عيادة
VOTES
voter_id;vote;points
1;7,9;9,1
2;8;2
3;8,9;2,1
4;8;2
