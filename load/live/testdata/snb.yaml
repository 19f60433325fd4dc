# The tables of the LDBC Social Network Benchmark.
person_0_0.csv: {type: Person, columns: {place: {to: place_0_0.csv}}}
forum_0_0.csv: {type: Forum, columns: {moderator: {to: person_0_0.csv}}}
post_0_0.csv: {type: Post, columns: {creator: {to: person_0_0.csv}, Forum.id: {to: forum_0_0.csv}, place: {to: place_0_0.csv}}}
comment_0_0.csv: {type: Comment, columns: {creator: {to: person_0_0.csv}, place: {to: place_0_0.csv}, replyOfPost: {to: post_0_0.csv}, replyOfComment: {to: comment_0_0.csv}}}
place_0_0.csv: {type: Place, columns: {isPartOf: {to: place_0_0.csv}}}
organisation_0_0.csv: {type: Organisation, columns: {place: {to: place_0_0.csv}}}
tag_0_0.csv: {type: Tag, columns: {hasType: {to: tagclass_0_0.csv}}}
tagclass_0_0.csv: {type: Tagclass, columns: {isSubclassOf: {to: tagclass_0_0.csv}}}
post_hasTag_tag_0_0.csv: {edge: hasTag, from: {column: Post.id, file: post_0_0.csv}, to: {column: Tag.id, file: tag_0_0.csv}}
comment_hasTag_tag_0_0.csv: {edge: hasTag, from: {column: Comment.id, file: comment_0_0.csv}, to: {column: Tag.id, file: tag_0_0.csv}}
forum_hasTag_tag_0_0.csv: {edge: hasTag, from: {column: Forum.id, file: forum_0_0.csv}, to: {column: Tag.id, file: tag_0_0.csv}}
forum_hasMember_person_0_0.csv: {edge: hasMember, from: {column: Forum.id, file: forum_0_0.csv}, to: {column: Person.id, file: person_0_0.csv}}
person_hasInterest_tag_0_0.csv: {edge: hasInterest, from: {column: Person.id, file: person_0_0.csv}, to: {column: Tag.id, file: tag_0_0.csv}}
person_knows_person_0_0.csv: {edge: knows, from: {column: Person.id, file: person_0_0.csv}, to: {column: Person.id_2, file: person_0_0.csv}}
person_likes_post_0_0.csv: {edge: likes, from: {column: Person.id, file: person_0_0.csv}, to: {column: Post.id, file: post_0_0.csv}}
person_likes_comment_0_0.csv: {edge: likes, from: {column: Person.id, file: person_0_0.csv}, to: {column: Comment.id, file: comment_0_0.csv}}
person_studyAt_organisation_0_0.csv: {edge: studyAt, from: {column: Person.id, file: person_0_0.csv}, to: {column: Organisation.id, file: organisation_0_0.csv}}
person_workAt_organisation_0_0.csv: {edge: workAt, from: {column: Person.id, file: person_0_0.csv}, to: {column: Organisation.id, file: organisation_0_0.csv}}
person_email_emailaddress_0_0.csv: {of: person_0_0.csv}
person_speaks_language_0_0.csv: {of: person_0_0.csv, columns: {language: {predicate: speaks}}}
